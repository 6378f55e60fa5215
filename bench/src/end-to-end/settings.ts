export const SECRET = `whsec_${Buffer.alloc(32, 7).toString('base64')}`;
export const TOPIC = 'outbox.event.bench';
export const PARTITIONS = 8;
