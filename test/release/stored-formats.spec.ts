import { describeStoredFormats } from './scenarios/stored-formats.js';

// The first writer of each format, and the last release.
describeStoredFormats((writers) => writers.filter((_, index) => index === 0 || index === writers.length - 1));
