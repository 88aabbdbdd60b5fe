/** Runs `zablab fuzz --exec` in a folder of its own. */
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Cost, ExecReport } from '../../cli/commands/fuzz/execReport.ts';
import { main } from '../../cli/entries/zablab.ts';
import { answerOf, folderWith, repository } from '../cli/host.ts';

type ExecDocument = ExecReport &
  Cost & {
    readonly verdict: string;
    readonly checked: readonly { missed: readonly { sentence: string }[] }[];
  };

export const node = (file: string, ...words: string[]): string =>
  [`"${process.execPath}"`, `"${join(repository, file)}"`, ...words].join(' ');

export const client = (name: string): string => node('test/search/commands/client.mjs', name);

/** Of Debian's libcurator-recipes-java. */
export const curatorJars =
  'curator-client curator-framework curator-recipes zookeeper zookeeper-jute guava slf4j-api netty-handler netty-common'
    .split(' ')
    .map((name) => `/usr/share/java/${name}.jar`)
    .join(':');

export function laboratory(files: Readonly<Record<string, string>> = {}) {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  const zablab = (...argv: string[]) => answerOf(main, argv, { directory: folder.path, env: process.env });
  const fuzz = (command: string, ...options: string[]) => zablab('fuzz', '--exec', command, ...options);
  const found = async (command: string, ...options: string[]) => {
    const { code, out, err } = await fuzz(command, '--json', ...options);
    return { code, err, ...(JSON.parse(out || '{}') as ExecDocument) };
  };
  return { path: folder.path, zablab, fuzz, found };
}
