/** Stories that take few events, for tests that run many. */
import { readAddress, writeAddress } from '../../viz/state/address.ts';
import type { RunRequest } from '../../viz/trace/protocol.ts';

export const plain = { seed: null, settings: {}, interventions: [] } as const;

const builtIn = (name: string): RunRequest => ({ source: { kind: 'story', name }, ...plain });

export const STORIES = [builtIn('one-write'), builtIn('recovery-by-zxid')] as const;

/** It violates a property, so its explanation comes after it. */
export const FAILURE = builtIn('half-of-two');

export const OPENING = writeAddress({ ...readAddress('#view=run', ''), ...STORIES[0] });
