/** Each verb in each front end: it does the same everywhere, or is refused with the places where it works. */
import { describe, expect, it } from 'vitest';
import { answerVerb } from '../../../cli/live/serve/answerVerb.ts';
import { znodesOf } from '../../../model/index.ts';
import {
  beginRun,
  readIntervention,
  resolveScenario,
  runScenario,
  type Scenario,
  withInterventions,
  writeIntervention,
} from '../../../api/index.ts';
import { namesOf, verbTable } from '../../../scenarios/story/intervention/frontEnds.ts';
import type { FrontEnd } from '../../../scenarios/text/mistakes/interventions.ts';
import { Host } from '../../../clients/host/host.ts';
import { commandIn } from '../../../viz/experiment/console/command.ts';
import { typed } from '../../apps/serve/shell/typed.ts';
import { faultRecords, faultVerbs, isFaultVerb } from '../../../scenarios/story/verbs/faults.ts';

const story: Scenario = {
  zablab: 3,
  ensemble: { servers: 3, clients: 1, clientExpiry: false },
  network: { partitions: 'stall' },
  steps: [{ at: '0s', start: 'all' }],
};
const speaker = { client: '1', through: null };

/** What is printed, and of the front ends without a prompt the znode `/a` afterwards. */
const frontEnds: Readonly<Record<FrontEnd, (lines: readonly string[]) => Promise<string> | string>> = {
  do: (lines) => {
    const scenario = resolveScenario(
      withInterventions(
        { ...story, until: '5s' },
        lines.map((line, index) => `${index + 2}s ${line}`),
        { isEndFixed: true },
      ),
    );
    const run = beginRun(scenario);
    run.advance(scenario.run.untilUs);
    const state = run.world.stateOf(1);
    return dataIn(state?.kind === 'server' ? state : null);
  },
  console: (lines) =>
    frontEnds.do(
      lines
        .map((line) => commandIn(line, speaker))
        .flatMap((command) => (command.kind === 'do' ? command.words : [])),
    ),
  serve: (lines) => {
    const host = new Host(story).start();
    const replies = lines.flatMap((line) => [line, 'tick 1s']).map((line) => answerVerb(line, host).text);
    return [...replies, dataIn(host.ensemble.serverAt(1))].join('\n');
  },
  shell: async (lines) => (await typed([...lines, 'client 9', 'get /a'])).text.trimEnd(),
};

const dataIn = (server: ReturnType<Host['ensemble']['serverAt']>): string =>
  (server && znodesOf(server.database.tree).nodes.get('/a')?.data) ?? 'Node does not exist: /a';

async function outputOf(frontEnd: FrontEnd, lines: string): Promise<string> {
  try {
    return await frontEnds[frontEnd](lines.split('; '));
  } catch (error) {
    return `error: ${(error as Error).message}`;
  }
}

const ALL = ['do', 'serve', 'shell', 'console'] as const;

/** Commas separate samples, and semicolons the lines of one. */
const works: readonly (readonly [readonly FrontEnd[], string])[] = [
  [ALL, 'pause 2; resume 2, cut 1-2; heal, partition 1,3|2; heal all, hold 1>2; letGo held'],
  [ALL, 'create -s /; set / x; delete /a, get -w /; ls /; stat /, sync /; addWatch /; close'],
  [ALL, 'reconfig -remove 1'],
  [ALL, 'write 1 /a=1, read 1 /a, children /, exists /a'],
  [['do', 'serve', 'console'], 'open 1, watch /a'],
  [['do', 'serve', 'console'], 'closeSession, killClient, pauseClient'],
  [
    ALL,
    'disconnect all; isolate all for 1ms; moveClient all 2, loseRequest; loseReply; commitLate; on 9th get: kill 2',
  ],
  [['serve', 'shell', 'console'], 'status, help cut, sessions'],
  [['serve', 'shell'], 'tick 1s, reset, triggers, verdict'],
  [['shell', 'console'], 'client 2 1, connect 2, deleteall /a, getAcl /a, ls -R /a'],
  [['console'], 'undo'],
  [['shell'], 'addauth digest a:b, config, delquota /a, exit, getAllChildrenNumber /a'],
  [['shell'], 'getEphemerals, history, listquota /a, printwatches, quit, redo 0, rmr /a'],
  [['shell'], 'removewatches /a, setAcl /a auth::r, setquota -n 1 /a, version, whoami'],
  [['shell'], 'get -s /a, ls2 /a, set -b /a /w=='],
];
const listed = works.flatMap(([where, text]) => text.split(', ').map((lines) => ({ where, lines })));
const names = listed.flatMap(({ lines }) => lines.split('; ').map((line) => line.split(' ')[0]));
const samples = [
  ...listed,
  ...faultVerbs
    .filter((verb) => !names.includes(verb))
    .map((verb) => ({ where: ALL as readonly FrontEnd[], lines: `${verb} ${faultRecords[verb].example}` })),
];

it('has a sample of each verb', () => {
  expect(namesOf(verbTable).filter((name) => !names.includes(name) && !isFaultVerb(name))).toEqual([]);
});

describe.each(ALL)('%s', (frontEnd) => {
  it.each(samples)('does $lines, or says where it works', async ({ where, lines }) => {
    const refusal = /^(?:error: |Command not found).*/m.exec(await outputOf(frontEnd, lines))?.[0] ?? '';
    expect(refusal).toMatch(where.includes(frontEnd) ? /^$/ : /works only in|needs a client of a story/);
  });

  it.each([
    ['create /a old; delete /a 7', 'old'],
    ['create /a old; delete /a 0', 'Node does not exist: /a'],
    ['create /a old; set /a new -v 5', 'old'],
    ['create /a old; set /a new 5', 'old'],
    ['create /a old; set -v 0 -b /a bmV3', 'new'],
    ['create /a old world:anyone:r; set /a new', 'old'],
    [`create -e /a 'say "hi'`, 'say "hi'],
    ['create -e /a old; expire all', 'Node does not exist: /a'],
  ])('after %s, /a has: %s', async (lines, data) => {
    expect((await outputOf(frontEnd, lines)).split('\n').at(-1)).toBe(data);
  });

  it.each([
    ['set /a two words', 'unexpected "words"'],
    ['delete -v 1 /a 2', 'unexpected "2"'],
    ['sync /a /b', 'unexpected "/b"'],
    ['kill 2 3', 'unexpected "3"'],
    ['ls -q /', 'Unrecognized option: -q'],
    ['set -b /a !', 'expected base64'],
    ['create /a x world', 'scheme:id:perm'],
    ['expire 7x', '"7x" is not a session'],
    ['expire 7', 'there is no client 7'],
    ['slwo 1 5ms', 'did you mean "slow"?'],
  ])('refuses %s', async (line, error) => {
    expect((await outputOf(frontEnd, line)).toLowerCase()).toContain(error.toLowerCase());
  });
});

it.each([
  ['create /a ephemeral', 'create /a ephemeral'],
  ['create /a by bob', 'create /a by bob'],
  ['create "/a=b" x by bob through 2', 'create "/a=b"=x through 2 by bob'],
  ['create -t 500 /a "by bob"', 'create /a="by bob" ttl 500ms'],
  ['close 1', 'close 1'],
  ['close by bob', 'closeSession by bob'],
])('--do reads %s as %s', (line, step) => {
  expect(writeIntervention(readIntervention(`1s ${line}`))).toBe(`1s ${step}`);
});

it('slow delays each link of its servers once', () => {
  const digestOf = (...lines: string[]): string =>
    runScenario(resolveScenario({ ...story, steps: [...story.steps, ...lines.map(readIntervention)] }))
      .digest;
  expect(digestOf('1s slow 1,2 5ms')).toBe(
    digestOf('1s delay 1-2 5ms', '1s delay 1-3 5ms', '1s delay 2-3 5ms'),
  );
});

it.each([{ servers: 3 }, { servers: 3, localSessionsEnabled: true }, { servers: 1, standalone: true }])(
  'expire ends only the sessions that it names, with %o',
  (ensemble) => {
    const steps: Scenario['steps'] = [
      ...story.steps,
      { at: '2s', get: { path: '/' } },
      { at: '3s', expire: '0x5', optional: true },
      { at: '6s', expect: { session: { 1: 'connected' } } },
      { at: '6s', expire: 'all' },
    ];
    expect(
      runScenario(
        resolveScenario({
          zablab: 3,
          ensemble: { clientExpiry: false, ...ensemble },
          network: { partitions: 'stall' },
          steps,
          expect: [{ session: { 1: 'expired' } }],
        }),
      ).isOk,
    ).toBe(true);
  },
);
