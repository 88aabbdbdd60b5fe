/** Each way to ask, with each kind of ensemble and release: a healthy run is green, and one that loses an answered write is red. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { main } from '../../../cli/entries/zablab.ts';
import { EnsembleServer } from '../../../cli/live/serve/ensembleServer.ts';
import { openOutput } from '../../../cli/files/files.ts';
import { Recorder } from '../../../cli/live/serve/recorder.ts';
import { DEFAULT_RELEASE } from '../../../model/index.ts';
import type { Scenario } from '../../../api/index.ts';
import { answerOf, folderWith } from '../../cli/host.ts';
import { oneIn } from '../../support/amount.ts';

const folder = folderWith({
  'program.mjs': `export default async (client) => {
    const zk = await client.connect();
    await zk.create('/x', '1');
    await client.sleep(20_000);
  };`,
});
afterAll(() => folder.remove());

const zablab = (...argv: string[]) => answerOf(main, argv, { directory: folder.path });

function saved(story: object): string {
  writeFileSync(join(folder.path, 'story.json'), JSON.stringify(story));
  return 'story.json';
}

interface RealClient {
  connect(): void;
  create(path: string, data: Buffer, done: (error: Error | null) => void): void;
  close(): void;
}
const { createClient } = createRequire(import.meta.url)('node-zookeeper-client') as {
  createClient: (connectString: string) => RealClient;
};

/** The observer, where there is one. */
const lastServer = ({ ensemble }: Scenario): number =>
  'servers' in ensemble && Array.isArray(ensemble.servers) ? 4 : 1;

const withStep = (verb: string, request: object) => (story: Scenario) => {
  const step = { at: '4s', [verb]: { ...request, through: lastServer(story) } };
  return Promise.resolve(saved({ ...story, steps: [...story.steps, step] }));
};

/** Each creates `/x` before 10 s, and returns the file that repeats the run. */
const ways: Readonly<Record<string, (story: Scenario, isLost: boolean) => Promise<string>>> = {
  write: withStep('write', { path: '/x', value: '1' }),
  'znode step': withStep('create', { path: '/x', data: '1' }),
  async program(story, isLost) {
    const { code, out } = await zablab(
      'run',
      'program.mjs',
      '--story',
      saved(story),
      '--record',
      'run.ndjson',
    );
    expect(code, out).toBe(isLost ? 1 : 0);
    return 'run.ndjson';
  },
  async 'real client'(story) {
    const recorder = new Recorder(
      openOutput(join(folder.path, 'run.ndjson'), '--record', { directory: '.' }, 'append'),
      (why) => expect.fail(why),
    );
    const server = await EnsembleServer.start(story, { port: 0, host: '127.0.0.1', recorder });
    const client = createClient(server.connectString.split(',')[lastServer(story) - 1] ?? '');
    client.connect();
    try {
      expect(await new Promise((done) => client.create('/x', Buffer.from('1'), done))).toBeNull();
      server.host.tick(20_000_000);
    } finally {
      client.close();
      await server.close();
    }
    return 'run.ndjson';
  },
};

const ensembles = {
  standalone: { servers: 1, standalone: true },
  three: { servers: 3 },
  'with an observer': { servers: [1, 2, 3, { id: 4, role: 'observer' }] },
};

const powerFailure = [
  { at: '10s', powerOff: 'all', unsynced: 'lost' },
  { at: '11s', start: 'all' },
];

const ANSWERED = /"to":[\d.]+,"zxid":"0x\w+","op":"(write|create)","path":"\/x"/;

interface Result {
  readonly outages: readonly { readonly cause: string }[];
  readonly properties: readonly { readonly name: string; readonly mood: string; readonly held: boolean }[];
}

describe.each(Object.entries(ways))('%s', (way, ask) => {
  describe.each(Object.entries(ensembles))('%s', (kind, servers) => {
    // Each way and each kind meet each release; `npm run test:full` tries all combinations.
    const turn = Object.keys(ways).indexOf(way) + Object.keys(ensembles).indexOf(kind);
    describe.each(oneIn(3, ['3.4.14', '3.5.9', DEFAULT_RELEASE], turn % 3))('%s', (release) => {
      async function play(isLost: boolean) {
        const story = {
          zablab: 3,
          ensemble: { clientExpiry: false, ...servers, release, forceSync: !isLost },
          network: { partitions: 'stall' },
          steps: [{ at: '0s', start: 'all' }, ...(isLost ? powerFailure : [])],
          until: '60s',
        } as Scenario;
        const file = await ask(story, isLost);
        const { code, out } = await zablab('run', file, '--json', '--history', 'history.ndjson');
        const { outages, properties } = JSON.parse(out) as Result;
        const violated = properties.filter(({ mood, held }) => mood !== 'sometimes' && !held);
        return {
          code,
          violated: violated.map(({ name }) => name),
          outages: outages.filter(({ cause }) => cause !== 'firstElection'),
          history: readFileSync(join(folder.path, 'history.ndjson'), 'utf8'),
        };
      }

      it('a healthy run is green, with its write and no outage', async () => {
        const { history, ...result } = await play(false);
        expect(result).toEqual({ code: 0, violated: [], outages: [] });
        expect(history).toMatch(ANSWERED);
      });

      it('a run that loses an answered write is red', async () => {
        const { code, violated, history } = await play(true);
        expect(history).toMatch(ANSWERED);
        expect(violated).toContain('nothing answered is lost');
        expect(code).toBe(1);
      });
    });
  });
});
