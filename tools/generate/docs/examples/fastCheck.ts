import fc from 'fast-check';
import { anyStory, breachOf } from 'zablab/fast-check';

const holds = fc.property(anyStory({ servers: [3, 3] }), (story) => breachOf(story) === null);
fc.assert(holds, { numRuns: 5, seed: 1 });
console.log('no breach');
