/** Outages after each kind of fault, over many runs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { axis, histogram, scaleOf } from '../../../cli/terminal/histogram.ts';
import { distributionOf } from '../../../apps/diagnose/measure/distribution.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

interface Document {
  readonly ok: boolean;
  readonly measurements: readonly {
    readonly change: string | null;
    readonly outages: readonly {
      readonly kind: string;
      readonly longestMs: number | null;
      readonly timesMs: readonly (number | null)[];
    }[];
  }[];
}

describe('zablab measure', () => {
  let folder: ReturnType<typeof folderWith>;
  beforeAll(() => {
    const members = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`);
    const settings = ['tickTime=1000', 'initLimit=10', 'syncLimit=4', 'dataDir=/zk', 'clientPort=2181'];
    folder = folderWith({ 'zoo.cfg': [...settings, ...members, ''].join('\n') });
  });
  afterAll(() => folder.remove());

  const rowsOf = async (...settings: string[]) => {
    const words = ['measure', '--runs', '1', '--json', '--picture', 'all.svg'];
    const { out } = await zablab([...words, ...settings.flatMap((one) => ['--set', one])], {
      directory: folder.path,
    });
    return (JSON.parse(out) as Document).measurements.map(({ change, outages }) => [
      change,
      Math.round((outages.find(({ kind }) => kind === 'leader-lost')?.longestMs ?? 0) / 1_000),
    ]);
  };

  it('gives each value a row, also if the setting is repeated', async () => {
    const rows = [
      [null, 10],
      ['tickTime=200', 1],
      ['tickTime=1000', 5],
    ];
    expect(await rowsOf('tickTime=200,1000')).toEqual(rows);
    expect(readFileSync(join(folder.path, 'all.svg'), 'utf8').match(/tickTime=1000/g)).toHaveLength(4);
    expect(await rowsOf('tickTime=200', 'tickTime=1000')).toEqual(rows);
  });

  it('combines the values of several settings, and leaves lists whole', async () => {
    const rows = await rowsOf('syncLimit=2,4', 'tickTime=1000', 'spare=4,5');
    expect(rows.slice(1)).toEqual([
      ['syncLimit=2, tickTime=1000, spare=4,5', 2],
      ['syncLimit=4, tickTime=1000, spare=4,5', 4],
    ]);
  });

  it.each(['start.2=5s', 'until=1s', 'expectAt=1s'])(
    'labels no row with %s, which it would not use',
    async (setting) => {
      const { code, out, err } = await zablab(['measure', '--set', setting]);
      expect([code, out, err]).toEqual([2, '', expect.stringContaining(`--set ${setting}`)]);
    },
  );

  it('waits for a silent leader as long as syncLimit says, and compares two settings', async () => {
    const { out, code } = await zablab(
      ['measure', 'zoo.cfg', '--set', 'syncLimit=2', '--runs', '3', '--json', '--picture', 'both.svg'],
      {
        directory: folder.path,
      },
    );
    const { measurements } = JSON.parse(out) as Document;
    const lost = measurements.map(
      ({ outages }) => outages.find(({ kind }) => kind === 'leader-lost')?.longestMs ?? 0,
    );
    expect(code).toBe(0);
    expect(measurements.map(({ change }) => change)).toEqual([null, 'syncLimit=2']);
    expect(lost.map((ms) => Math.floor(ms / 1_000))).toEqual([4, 2]);
    const picture = readFileSync(join(folder.path, 'both.svg'), 'utf8');
    expect(picture).toMatch(
      /^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg"[^]*>syncLimit=2<[^]*<\/svg>\n<!-- .* -->\n$/,
    );
  });

  it('measures a server that runs alone', async () => {
    const { out } = await zablab(['measure', 'standalone', '--runs', '1', '--json']);
    const { measurements } = JSON.parse(out) as Document;
    const endless = measurements[0]?.outages.filter(({ longestMs }) => longestMs === null);
    expect(endless?.map(({ kind }) => kind)).toEqual(['leader-killed', 'leader-lost']);
  });

  it('fails where an outage is longer than allowed, and writes the longest run', async () => {
    const measured = [
      'measure',
      '--runs',
      '3',
      '--max',
      '1s',
      '--max',
      'leader-lost=5s',
      '--out',
      'longest.yaml',
      '--max-rounds',
      '0',
    ];
    const { code, out, err } = await zablab(measured, { directory: folder.path });
    expect(code).toBe(1);
    expect(out).toMatch(/the leader is killed +0\.\d\d s/);
    const [time, rounds] = err.split('\n');
    expect(time).toMatch(/^the leader falls silent: an outage lasts (?:9|10)\.\d\d s, and --max allows 5s$/);
    expect(rounds).toBe('all servers start: 1 round of election, and --max-rounds allows 0');
    expect(readFileSync(join(folder.path, 'longest.yaml'), 'utf8')).toContain('powerOff: 3');
    const run = await zablab(['run', 'longest.yaml', '--json'], { directory: folder.path });
    const { outages } = JSON.parse(run.out) as { readonly outages: readonly object[] };
    expect(outages).toHaveLength(2);
  });
});

it('counts what does not end as the longest', () => {
  expect(distributionOf([3, 1, null, 2])).toEqual({ medianUs: 2, p95Us: null, longestUs: null });
  expect(distributionOf([5])).toEqual({ medianUs: 5, p95Us: 5, longestUs: 5 });
});

it('draws times on a logarithmic scale', () => {
  const scale = scaleOf([200_000, 10_000_000], 20);
  expect(axis(scale)).toBe('100ms    1s');
  expect(histogram([200_000, 200_000, 10_000_000], scale)).toBe('···█···············▄');
});
