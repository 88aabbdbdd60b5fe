/** Runs `zablab fuzz --exec` in a folder of its own. */
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Cost, ExecReport } from '../../cli/commands/fuzz/execReport.ts';
import { main } from '../../cli/entries/zablab.ts';
import { answerOf, folderWith, repository } from '../cli/host.ts';

export const node = (file: string, ...words: string[]): string =>
  [`"${process.execPath}"`, `"${join(repository, file)}"`, ...words].join(' ');

export const client = (name: string): string => node('test/fuzz/commands/client.mjs', name);

export function laboratory() {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  const zablab = (...argv: string[]) =>
    answerOf(main, argv, { directory: folder.path, env: { ...process.env, ZABLAB_LANG: 'en' } });
  const fuzz = (command: string, ...options: string[]) => zablab('fuzz', '--exec', command, ...options);
  const found = async (command: string, ...options: string[]) => {
    const { code, out, err } = await fuzz(command, '--json', ...options);
    return { code, err, ...(JSON.parse(out || '{}') as ExecReport & Cost) };
  };
  return { path: folder.path, zablab, fuzz, found };
}
