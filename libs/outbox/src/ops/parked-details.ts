import type { ParkedMessage } from '../store/inbox/index.js';

/** What the audit log keeps of parked messages. Their row ids mean nothing once the rows are gone. */
export function parkedDetails(messages: readonly ParkedMessage[]): { consumers: string[]; messageIds: string[] } {
  return {
    consumers: [...new Set(messages.map(({ consumer }) => consumer))],
    messageIds: messages.map(({ messageId }) => messageId),
  };
}
