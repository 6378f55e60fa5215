export { parseCause } from './parse-cause.js';
export { parseCount } from './parse-count.js';
export { parseDuration } from './parse-duration.js';
export { parseId, parseIds } from './parse-ids.js';
export { parseTime } from './parse-time.js';
export { InvalidInput } from './typed-text.js';
