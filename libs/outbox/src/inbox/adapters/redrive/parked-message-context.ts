import type { RawMessage } from '../../../store/inbox/index.js';
import type { MessageSource } from '../../core/message-source.js';

/** The `@Ctx()` value for a parked message that is redriven. */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

/** Parked messages, redriven: one that fails again is parked again, and nobody waits for an acknowledgement. */
export const parkedSource: MessageSource = {
  name: 'parked messages',
  redelivers: false,
  isSourceOf: (context) => context instanceof ParkedMessageContext,
  raw: (context) => (context as ParkedMessageContext).message,
};
