import { describeStoredFormats } from './scenarios/stored-formats.js';

describeStoredFormats((writers) => writers.slice(1, -1));
