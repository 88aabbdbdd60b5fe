import * as fc from 'fast-check';
import { anyStory, assertHolds } from 'zablab/test';

const holds = fc.asyncProperty(anyStory({ servers: [3, 3] }), async (story) => assertHolds(story));
await fc.assert(holds, { numRuns: 5, seed: 1 });
console.log('each story has passed');
