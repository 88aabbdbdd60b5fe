/** Recordings before format 3 have the passwords of their clients. They are taken out on reading, so that no link or trace has them. */
import { FRAME_BYTES_MAX } from '../../../model/configuration/processSettings.ts';
import { MalformedFrame } from '../../../model/index.ts';
import { caught } from '../../../sim/data/thrown.ts';
import type { AuthoredInput } from '../authored/authoredInput.ts';
import type { Scenario } from '../authored/scenario.ts';
import { fromBase64Url, toBase64Url } from '../link/base64Url.ts';
import { RECORDED_VERSION } from './liveInput.ts';
import { type Credentials, WireConnection } from './wireConnection.ts';
import { hasPassword } from './withoutPasswords.ts';

/**
 * @returns The story as today's format records it, in which clients get the same replies. The digest of a run depends on the
 * bytes, so a story without a password stays as it is.
 */
export function withoutOldPasswords(story: Scenario): Scenario {
  const { recording = 1, recorded = [] } = story;
  if (recording >= 3 || !hasPasswords(story)) return story;
  const wireOf = wiresOf(story, 'digests');
  const cleaned = recorded.flatMap((input): readonly AuthoredInput[] => {
    if (!('bytes' in input)) return [input];
    const wire = wireOf(input.connection);
    const bytes = caught(MalformedFrame, () => {
      const admitted = wire.admit(bytesOf(input));
      wire.receive(admitted);
      return admitted;
    });
    return bytes instanceof MalformedFrame ? [] : [{ ...input, bytes: toBase64Url(bytes) }];
  });
  return { ...story, recording: RECORDED_VERSION, recorded: cleaned };
}

function hasPasswords(story: Scenario): boolean {
  const wireOf = wiresOf(story, 'passwords');
  return (story.recorded ?? []).some((input) => {
    if (!('bytes' in input)) return false;
    const messages = caught(MalformedFrame, () => wireOf(input.connection).receive(bytesOf(input)));
    if (messages instanceof MalformedFrame) return false;
    return messages.some((message) => message.type === 'ask' && hasPassword(message.request));
  });
}

function wiresOf({ ensemble }: Scenario, credentials: Credentials): (connection: number) => WireConnection {
  const wires = new Map<number, WireConnection>();
  const bytesMax = ensemble.juteMaxBuffer ?? FRAME_BYTES_MAX;
  return (connection) => {
    const wire = wires.get(connection) ?? new WireConnection(bytesMax, credentials);
    wires.set(connection, wire);
    return wire;
  };
}

const bytesOf = ({ bytes }: { readonly bytes: string }): Uint8Array =>
  fromBase64Url(bytes) ?? new Uint8Array();
