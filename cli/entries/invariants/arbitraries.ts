/** The arbitraries of `zablab/fast-check`, loaded at their first use: a test without them needs no fast-check. */
import { createRequire } from 'node:module';
import type * as fc from 'fast-check';
import type * as arbitraries from '../../../api/fastCheck.ts';
import { InputError } from '../../terminal/errors.ts';

const load = createRequire(import.meta.url);

function withFastCheck(name: string): unknown {
  try {
    load.resolve('fast-check');
  } catch (error) {
    throw new InputError({ id: 'invariant.noFastCheck', params: {} }, { cause: error });
  }
  return load(name);
}

const loaded = () => withFastCheck('zablab/fast-check') as typeof arbitraries;

export const fastCheck = () => withFastCheck('fast-check') as typeof fc;

/** An arbitrary of fast-check for whole stories: an ensemble that starts, and optional writes and faults. */
export const anyStory: typeof arbitraries.anyStory = (constraints) => loaded().anyStory(constraints);

/** An arbitrary of fast-check for optional faults, as steps for your own story. */
export const anyFaultPlan: typeof arbitraries.anyFaultPlan = (constraints) =>
  loaded().anyFaultPlan(constraints);
