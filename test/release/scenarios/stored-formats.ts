import { describe } from 'vitest';
import { DATABASES, releasesSince } from '../released-files.js';
import { testBackfillData } from './backfill-data.js';
import { testRetentionHoldData } from './retention-hold-data.js';
import { testSchema5Data } from './schema-5-data.js';
import { testSchema7Data } from './schema-7-data.js';
import { testUndecodedMessageData } from './undecoded-message-data.js';
import { testWebhookSchema2Data } from './webhook-schema-2-data.js';

/** @param choose gets the releases that have written a format, oldest first, and returns those to test. */
export function describeStoredFormats(choose: (writers: readonly string[]) => readonly string[]): void {
  const releases = (firstWriter: string) => choose(releasesSince(firstWriter));
  const dumps = (firstWriter: string) => DATABASES.filter(({ release }) => releases(firstWriter).includes(release));

  describe.each(releases('1187aa8'))('outbox schema 5 and inbox schema 2 of %s, after migration', testSchema5Data);
  describe.each(releases('4a6c54e3'))('outbox schema 7 and the webhook endpoints of %s', testSchema7Data);
  describe.each(dumps('690a90cd'))('webhook schema 2 and the events in $dump of $release', testWebhookSchema2Data);
  describe.each(dumps('0.5.0'))('the backfills and the retirement in $dump of $release', testBackfillData);
  describe.each(dumps('0.6.0'))('the retention holds in $dump of $release', testRetentionHoldData);
  describe.each(dumps('0.8.0'))('the undecoded parked messages in $dump of $release', testUndecodedMessageData);
}
