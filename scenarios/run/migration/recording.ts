/**
 * The one migration of recorded inputs to format 3. The clients of a recording cannot react to other replies, so the migration rewrites
 * each input that would do something else to the ensemble today. Two rules of format 1 change only what a client hears, and are not
 * written out: the order of the watch events at the end of a session, and the sessions that a read-only server accepts.
 */
import { FRAME_BYTES_MAX } from '../../../model/configuration/processSettings.ts';
import { MalformedFrame, requestFrame } from '../../../model/index.ts';
import { caught } from '../../../sim/data/thrown.ts';
import type { AuthoredInput } from '../../story/authored/authoredInput.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { RECORDED_VERSION } from '../../story/inputs/liveInput.ts';
import { WireConnection } from '../../story/inputs/wireConnection.ts';
import { fromBase64Url, toBase64Url } from '../../story/link/base64Url.ts';
import { withEnsemble } from '../../story/parts.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { withContainerDeletions } from './containerDeletions.ts';
import { withFirstMeanings } from './firstMeanings.ts';

const SETTING_MAX = 2_147_483_647;

/** @throws ScenarioError at the first mistake of a story with older inputs. */
export function withCurrentRecording(story: Scenario): Scenario {
  const { recording = 1, recorded } = Object(story) as Partial<Scenario>;
  if ((recorded?.length ?? 0) === 0 || recording === RECORDED_VERSION) return story;
  resolveScenario(story);
  const current: Scenario = { ...story, recording: RECORDED_VERSION, recorded: admitted(story) };
  return recording === 1
    ? withContainerDeletions(withFirstMeanings(withLargeTransactions(current)))
    : current;
}

/** Formats 1 and 2 have the passwords of their clients, which must reach no link or trace. @returns The inputs as a host admits them. */
function admitted({ ensemble, recording = 1, recorded = [] }: Scenario): readonly AuthoredInput[] {
  const wires = new Map<number, WireConnection>();
  return recorded.flatMap((input): readonly AuthoredInput[] => {
    if (!('bytes' in input)) return [input];
    const wire = wires.get(input.connection) ?? new WireConnection(ensemble.juteMaxBuffer ?? FRAME_BYTES_MAX);
    wires.set(input.connection, wire);
    const bytes = caught(MalformedFrame, () => {
      const frames = wire.admit(fromBase64Url(input.bytes) ?? new Uint8Array());
      const messages = wire.receive(frames);
      return recording === 1 ? withSaslRefused(frames, messages) : frames;
    });
    return bytes instanceof MalformedFrame || bytes.length === 0
      ? []
      : [{ ...input, bytes: toBase64Url(bytes) }];
  });
}

/** In format 1, a server answered SASL with AUTHFAILED and closed the connection. So does it for credentials of an unknown scheme. */
function withSaslRefused(frames: Uint8Array, messages: ReturnType<WireConnection['receive']>): Uint8Array {
  const lengths = new DataView(frames.buffer, frames.byteOffset);
  let offset = 0;
  for (const message of messages) {
    if (message.type === 'ask' && message.request.type === 'sasl') {
      const refused = requestFrame(message.xid, { type: 'auth', scheme: 'sasl', auth: '' });
      return Uint8Array.from([...frames.subarray(0, offset), ...refused]);
    }
    offset += Int32Array.BYTES_PER_ELEMENT + lengths.getInt32(offset);
  }
  return frames;
}

/** In format 1, servers read a transaction of any size. Requests that were too large have been left out by `admitted`. */
function withLargeTransactions(story: Scenario): Scenario {
  const { ensemble, recorded = [] } = story;
  // Base64 is a third longer than its bytes, which covers what a server adds to a request.
  const sent = recorded.reduce((sum, input) => sum + ('bytes' in input ? input.bytes.length : 0), 0);
  const mayBeTooLarge = sent > (ensemble.juteMaxBuffer ?? FRAME_BYTES_MAX);
  return mayBeTooLarge ? withEnsemble(story, { juteMaxBuffer: SETTING_MAX }) : story;
}
