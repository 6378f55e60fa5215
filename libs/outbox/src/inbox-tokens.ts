/** Providers that stay inside the module; each dynamic module has its own. */
export const OPTIONS: symbol = Symbol('InboxModule:options');
export const DATA_SOURCE: symbol = Symbol('InboxModule:data-source');
export const DATABASE: symbol = Symbol('InboxModule:database');
export const BROKER_ADAPTERS: symbol = Symbol('InboxModule:broker-adapters');
