/** A question about waits that the sentences of both languages ask. */
import type { Expected } from '../words.ts';

/** Whether this is a wait with `gate: none`, which looks at no server. */
export const hasNoGate = (expected: Expected): boolean =>
  'id' in expected && expected.id === 'expect.serving' && expected.params.gate === 'none';
