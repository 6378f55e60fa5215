export type { CancelTarget } from '../store/event-log/index.js';
export type { EmitOptions } from './emit-options.js';
export { attachOutbox, EmitsEvent, type MappedEvent } from './emits-event.decorator.js';
export { EmitsEventExplorer } from './emits-event-explorer.js';
export type { ComputedEmitsEventOptions, EmitsEventOptions } from './emits-event-metadata.js';
export { isEvents, OutboxService } from './outbox.service.js';
export { OutboxQueue } from './outbox-queue.js';
export { SilentChangeDetector } from './silent-change-detector.js';
