/** Plays one script on real servers, and leaves no process behind. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from '../../apps/conform/lockstep/outcome.ts';
import type { Script } from '../../apps/conform/lockstep/script.ts';
import { endOf } from './ending.ts';
import type { Installation } from './installation.ts';
import { Loopback } from './loopback.ts';
import { Player } from './player.ts';
import { Differs, Stage } from './stage.ts';

/**
 * @param folder - Within that of the installation. It gets a folder for each server, and `packets.txt`.
 * @throws Stuck, or the reason of the signal.
 */
export async function playStory(
  script: Script,
  installation: Installation,
  folder: string,
  signal: AbortSignal,
): Promise<Outcome> {
  const stage = new Stage(
    installation,
    await Loopback.open(script.ensemble.servers.map(({ id }) => id)),
    signal,
  );
  const player = new Player(script, folder, stage);
  const { compared, helps } = stage;
  try {
    await player.play();
    return { ...(await endOf(player, script)), compared, helps };
  } catch (error) {
    if (error instanceof Differs)
      return { difference: error.difference, compared, helps, harms: [], hasZnodes: false };
    throw error;
  } finally {
    const lines = stage.lines.map((line) => `${line}\n`).join('');
    await Promise.all([...player.servers.values()].map((server) => server.kill()));
    stage.network.close();
    writeFileSync(join(folder, 'packets.txt'), lines);
  }
}
