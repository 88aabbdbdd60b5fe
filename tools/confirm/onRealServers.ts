/** Plays one story on real servers, with the built command. */
import { spawnSync } from 'node:child_process';

export const DEBIAN_JAR = '/usr/share/java/zookeeper.jar';

interface Played {
  readonly answer: 'agrees' | 'differs' | 'unplayed';
  readonly text: string;
  readonly obstacles: readonly string[];
  readonly harms: readonly { readonly name: string }[];
}

type Result = 'confirmed' | 'differs' | 'cannot be played' | 'not confirmed';

/** A story in which the servers differ is not confirmed, even if they show its harm. */
export function onRealServers(
  path: string,
  harm: string,
  { real, release, timeoutMs }: Readonly<{ real: string; release: string; timeoutMs?: number }>,
): { readonly result: Result; readonly text: string } {
  const words = ['conform', path, '--real', real, '--release', release, '--json', '--lang', 'en'];
  const { stdout, stderr, error } = spawnSync(process.execPath, ['dist/bin/main.cjs', ...words], {
    encoding: 'utf8',
    timeout: timeoutMs,
  });
  if (error !== undefined) return { result: 'not confirmed', text: error.message };
  const [played] =
    stdout === '' ? [] : (JSON.parse(stdout) as { readonly stories: readonly Played[] }).stories;
  if (played === undefined) throw new Error(`${path}: ${stderr}`);
  const { answer, text, obstacles, harms } = played;
  if (answer === 'differs') return { result: answer, text };
  if (harms.some(({ name }) => name === harm)) return { result: 'confirmed', text };
  return { result: obstacles.length > 0 ? 'cannot be played' : 'not confirmed', text };
}
