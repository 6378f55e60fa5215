export { checkAtStart, checkInboxAtStart, examineInboxTables } from './check-at-start.js';
export { schemaVerdict } from './checks/schema-verdict.js';
export { diagnose } from './examine.js';
export type { Examined, ExaminedInbox, ExaminedOutbox } from './examined.js';
export { type DebeziumPlace, examinedAt, type OutboxPlace } from './examined-at.js';
export { examinedInbox } from './examined-inbox.js';
export type { Check, Finding, FindingStatus } from './finding.js';
export { bytesInWords, durationInWords } from './in-words.js';
