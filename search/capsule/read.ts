/** Reads a capsule from a `.zsim` file. Errors have a line and a column. */
import { parsed } from '../../scenarios/story/syntax/json.ts';
import { ScenarioError } from '../../scenarios/text/mistakes/scenarioError.ts';
import { type Capsule, CAPSULE_VERSION } from './capsule.ts';
import { checkCapsule } from './check.ts';
import { asText } from '../../scenarios/story/syntax/decode.ts';

/** Larger files are refused. Callers check the size before they read. */
export const CAPSULE_BYTES_MAX = 16_777_216;

/**
 * @param source - The contents of a file: as text, or as bytes.
 * @throws ScenarioError with its position at the first mistake.
 */
export function readCapsule(source: string | Uint8Array): Capsule {
  if (source.length > CAPSULE_BYTES_MAX) throw capsuleTooLarge(source.length);
  const text = typeof source === 'string' ? source : asText(source);
  if (text.includes('\0') || text.includes('\uFFFD'))
    throw new ScenarioError([], { id: 'capsule.notText', params: {} });
  if (text.trim() === '') throw new ScenarioError([], { id: 'capsule.empty', params: {} });
  const { resolved: _resolved, ...checked } = parsed(text, checkCapsule);
  // No key was allowed to be missing.
  return { ...(checked as Omit<Capsule, 'capsule'>), capsule: CAPSULE_VERSION };
}

/** For callers that know the size of a file before they read it. */
const capsuleTooLarge = (bytes: number): ScenarioError =>
  new ScenarioError([], { id: 'capsule.tooLarge', params: { bytes, bytesMax: CAPSULE_BYTES_MAX } });
