/** `zablab diagnose`, and what `run` and `explain` say of the same incident. */
import { afterAll, describe, expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const incident = `zablab: 3
ensemble:
  servers: [{ id: 1, log: '7.1-7.10' }, { id: 2, log: '7.1-7.20' }, { id: 3, log: '7.1-7.20' }]
  release: 3.4.5
steps:
  - { at: 0s, start: all }
  - { at: 9s, slowDisk: 1, latency: 24s, operations: [save] }
  - { at: 10s, kill: 3 }
until: 120s
`;

const configuration = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/data
clientPort=2181
server.1=a:2888:3888
server.2=b:2888:3888
server.3=c:2888:3888
`;

const folder = folderWith({
  'incident.yaml': incident,
  'zoo.cfg': configuration,
  'wrong.cfg': configuration.replace('initLimit=10', 'initLimit=ten'),
});
const here = { directory: folder.path };
afterAll(() => folder.remove());

const COMMAND = 'zablab run incident.yaml --set initLimit=13';

describe('zablab diagnose', () => {
  it('answers in one screen: outage, cause, remedy, next command', async () => {
    const { code, out, err } = await zablab(['diagnose', 'incident.yaml'], here);
    expect({ code, err }).toEqual({ code: 0, err: '' });
    expect(out.split('\n').length).toBeLessThan(24);
    expect(out).toMatch(/^outages +from 10\.000 s to the end: leader 3 stopped$/m);
    expect(out).toMatch(
      /^cause +1's disk is slow.*\n +3 is killed.*\n +2 gives up leading: within 20s \(initLimit\)/m,
    );
    expect(out).toMatch(/^prevention +Change initLimit from 10 \(20s\) to 13 \(26s\)/m);
    expect(out).toContain(`\n  ${COMMAND}\n`);
  });

  it('prints one JSON document', async () => {
    const { out } = await zablab(['diagnose', 'incident.yaml', '--json'], here);
    expect(JSON.parse(out)).toMatchObject({
      outages: [{}, { fromMs: 10_000, untilMs: null, lastedMs: 110_000, cause: 'leaderStopped' }],
      remedy: { kind: 'setting', setting: 'initLimit', value: 10, better: 13 },
      next: COMMAND,
    });
  });

  it('writes the story with the remedy, which runs', async () => {
    expect((await zablab(['diagnose', 'incident.yaml', '--out', 'changed.yaml'], here)).code).toBe(0);
    const { code, out } = await zablab(['run', 'changed.yaml', '--json'], here);
    expect(code).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ servers: [{ mode: 'follower' }, { mode: 'leader' }, {}] });
  });

  it.each([
    [['diagnose'], /^zablab: missing input/],
    [['diagnose', 'missing.yaml'], /^zablab: missing\.yaml: no such file$/],
    [['diagnose', 'wrong.cfg'], /^wrong\.cfg:2:11: "initLimit" needs an integer, found "ten"$/],
    [
      ['diagnose', 'incident.yaml', '--out', 'x.txt'],
      /^zablab: --out x\.txt: expected the name of a story file/,
    ],
    [['diagnose', 'incident.yaml', '--out', 'incident.yaml'], /this file is an input/],
  ])('bad input is one line: %j', async (argv, line) => {
    const { code, out, err } = await zablab(argv, here);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err.trimEnd()).toMatch(line);
  });
});

it('run --detail names the remedy below the outages, and suggests its command first', async () => {
  const { out } = await zablab(['run', 'incident.yaml', '--detail'], here);
  expect(out).toMatch(/^prevention +Change initLimit from 10 \(20s\) to 13 \(26s\)/m);
  expect(out).toContain(`\nTry next\n  ${COMMAND}`);
});

it('explain explains an outage where no property is violated', async () => {
  const { code, out } = await zablab(['explain', 'incident.yaml'], here);
  expect(code).toBe(0);
  expect(out).toMatch(/^prevention +Change initLimit/m);
});

it('does not say that a server with a wrong myid exits: it may be able to bind that address', async () => {
  const ensemble = { zooCfg: `${configuration}quorumListenOnAllIPs=true\n`, myid: ['1', '1', '3'] };
  const story = { zablab: 3, ensemble, steps: [{ at: '0s', start: 'all' }], until: '1s' };
  const own = folderWith({ 'twins.json': JSON.stringify(story) });
  const { err } = await zablab(['run', 'twins.json'], { directory: own.path });
  own.remove();
  expect(err).toContain('with myid 1 it cannot act as that server');
});
