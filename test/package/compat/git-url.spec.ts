import { testNewApplication } from './new-application.js';

testNewApplication('the previous versions and the library from a git URL', 'git-url');
