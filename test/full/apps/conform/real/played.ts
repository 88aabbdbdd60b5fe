import { findZooKeeper } from '../../../../../cli/real/installation.ts';
import { zablab } from '../../../../cli/terminal.ts';
import { archivedClasses } from '../../../java.ts';

export const DEBIAN = '/usr/share/java/zookeeper.jar';

interface PlayedStory {
  readonly story: string;
  readonly answer: 'agrees' | 'differs' | 'unplayed';
  readonly text: string;
  readonly difference: { readonly about: string } | null;
  readonly race: { readonly thread: string } | null;
  readonly harmVerdict: string | null;
  readonly harms: readonly { readonly name: string; readonly text: string }[];
  readonly helps: readonly { readonly kind: string }[];
}

let archive: Promise<string> | undefined;

/** The command makes an archive of classes only after its first story. With this option, the servers of a single story start as quickly. */
export async function quickStart(): Promise<string> {
  const here = { env: process.env, directory: process.cwd() };
  archive ??= archivedClasses('zookeeper', findZooKeeper(DEBIAN, [], here), (option) =>
    zablab(['conform', 'one-write', '--real', DEBIAN, `--java=${option}`], here),
  );
  return `--java=${await archive}`;
}

export async function played(words: readonly string[], directory = process.cwd(), real = DEBIAN) {
  const isSingle = words[1]?.startsWith('--') ?? true;
  const java = isSingle && real === DEBIAN ? [await quickStart()] : [];
  const { code, out, err } = await zablab(['conform', ...words, '--real', real, ...java, '--json'], {
    directory,
    env: process.env,
  });
  if (out === '') throw new Error(err);
  return {
    code,
    ...(JSON.parse(out) as { stories: readonly PlayedStory[]; counts: Record<string, number> }),
  };
}
