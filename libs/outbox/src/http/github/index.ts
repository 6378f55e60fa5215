export { githubSource } from './github-source.js';
