import releases from './releases.json' with { type: 'json' };
import { testRollingDeploy } from './scenarios/rolling-deploy.js';

testRollingDeploy(releases.slice(0, -1));
