/** What Tab completes. */
import { expect, it } from 'vitest';
import { contextOf } from '../../../../cli/terminal/context.ts';
import type { Io } from '../../../../cli/terminal/io.ts';
import { servingStory } from '../../../../clients/host/servingStory.ts';
import { CommandLine } from '../../../../cli/commands/shell/commandLine.ts';
import { completionsOf } from '../../../../cli/commands/shell/completion.ts';
import { Host } from '../../../../clients/host/host.ts';

it('completes commands, verbs and paths', async () => {
  const quiet = { isTTY: false, columns: 80, write: () => {} };
  const io: Io = { stdout: quiet, stderr: quiet, env: {}, directory: '.', onInterrupt: () => () => {} };
  const simulation = new Host(servingStory({ servers: 1 })).start();
  const commandLine = new CommandLine({
    place: { surroundings: simulation, simulation, targetOf: () => null },
    target: { servers: ['1'], root: '/' },
    timeoutMs: 10_000,
    context: contextOf(io, 'en'),
    print: () => {},
  });
  await commandLine.session.begin();
  await commandLine.type('create /apple');
  await commandLine.type('create /apple/pie');
  const completed = async (line: string): Promise<readonly string[]> =>
    (await completionsOf(line, commandLine))[0];
  expect(await completed('getA')).toEqual(['getAcl', 'getAllChildrenNumber']);
  expect(await completed('part')).toEqual(['partition']);
  expect(await completed('get /a')).toEqual(['/apple']);
  expect(await completed('ls -s /apple/')).toEqual(['/apple/pie']);
  await commandLine.type('create "/b c"');
  expect(await completed('get /b')).toEqual(['"/b c"']);
  expect(await completed("get '/b ")).toEqual(["'/b c'"]);
  expect(await completed('get /none/')).toEqual([]);
  expect(await completed('get pa')).toEqual([]);
});
