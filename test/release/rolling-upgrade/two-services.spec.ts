import { testStaleEvent, testUpgrade } from './two-services.js';

// One test for each direction. further-services.spec.ts has the opposite ones.
testUpgrade('receiver');
testStaleEvent({ sender: 'new', receiver: 'old' });
