import { invariant } from 'zablab/node-test';
import program from './canary.mjs';

invariant('the canary is found', { program, violated: true });
