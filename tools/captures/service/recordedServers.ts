/** The simulated servers on which a recording is replayed: those of `zablab serve`, in the release that was recorded. */
import type { AuthoredServerList } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { ServerMode } from '../../../apps/conform/lockstep/replyFields.ts';
import { Host } from '../../../clients/host/host.ts';
import { servingStory } from '../../../clients/host/servingStory.ts';

export const serverModes = ['standalone', 'leader', 'follower', 'observer'] as const;
export type Settings = Partial<AuthoredServerList>;

/** The first field of a step in which the model differs from a recording. */
export interface StepDifference {
  /** Which step, from 0, and which field of it: `steps[12].stat.version`. */
  readonly field: string;
  readonly recorded: unknown;
  readonly simulated: unknown;
  /** Present if a standalone server agrees. */
  readonly through?: 'follower';
}

/** Release 3.8.0 as Debian builds it: with the patch for CVE-2024-23944, and without the check of `exists` that came with it elsewhere. */
export function hostWith(mode: ServerMode, settings: Settings): Host {
  const standalone = mode === 'standalone';
  const ensemble = { servers: standalone ? 1 : 3, standalone, release: '3.8.0', ...settings } as const;
  return new Host({ ...servingStory({}), ensemble }, { service: { eventsNeedRead: true } }).start();
}

/** @returns The id of a server in this mode; 0, which refuses connections, if there is none. */
export const serverIn = (host: Host, mode: ServerMode): number =>
  host.servers.find((id) => host.modeOf(id) === mode) ?? 0;

/** @param replay - Returns the difference of each step, or null. @returns At most one difference for each step. */
export function onStandaloneAndFollower(
  replay: (mode: ServerMode) => readonly (StepDifference | null)[],
): readonly StepDifference[] {
  const standalone = replay('standalone');
  return replay('follower').flatMap(
    (difference, index) =>
      standalone[index] ?? (difference === null ? [] : { ...difference, through: 'follower' }),
  );
}
