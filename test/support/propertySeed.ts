/**
 * The seed of every fast-check property. `npm test` draws the same cases each time, so that a red run can be run again; `npm run test:full`
 * prints a new seed, unless `ZABLAB_PROPERTY_SEED` gives one.
 */
import * as fc from 'fast-check';

export const seed = process.env['ZABLAB_PROPERTY_SEED'] ?? '';
if (!/^-?\d+$/.test(seed)) throw new Error(`ZABLAB_PROPERTY_SEED must be an integer, not "${seed}"`);
fc.configureGlobal({ seed: Number(seed) });
