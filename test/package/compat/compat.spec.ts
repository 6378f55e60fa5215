import { testNewApplication } from './new-application.js';

testNewApplication("the newest versions and the README's installation", 'readme');
