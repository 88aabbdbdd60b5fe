/** The four-letter words follow the same rules as the gates of a story. */
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { serve } from '../../../cli/entries/serve.ts';

async function serving(options: Parameters<typeof serve>[0]) {
  const ensemble = await serve(options);
  onTestFinished(() => ensemble.close());
  const ask = (server: number, word: string): Promise<string> => {
    const [host = '', port] = ensemble.connectString.split(',')[server - 1]?.split(':') ?? [];
    const socket = connect(Number(port), host);
    socket.write(word);
    return text(socket);
  };
  return { ensemble, ask };
}

it('a leader with leaderServes=no reports no mode', async () => {
  const { ask } = await serving({ set: ['leaderServes=no'] });
  expect(await Promise.all([ask(3, 'srvr'), ask(3, 'ruok'), ask(1, 'srvr')])).toEqual([
    'This ZooKeeper instance is not currently serving requests\n',
    'imok',
    expect.stringContaining('Mode: follower'),
  ]);
});

it('a server answers ruok when it has loaded its data', async () => {
  const { ensemble, ask } = await serving({});
  ensemble.do('restart 1 startup 10m');
  await setTimeout(50);
  const answer = ask(1, 'ruok');
  expect(await Promise.race([answer, setTimeout(200, 'silent')])).toBe('silent');
  ensemble.tick('10m');
  expect(await answer).toBe('imok');
});
