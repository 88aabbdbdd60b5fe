/** Why a run broke: a readable chain from a fault to the violation. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { wayBack } from '../../../search/explain/causes.ts';
import { isDisturbance, isFromOutside } from '../../../search/explain/disturbances.ts';
import { traceToBreach } from '../../../search/explain/traceToBreach.ts';
import { missingEventRows } from '../../../search/explain/missingEvent.ts';
import {
  explainFailure,
  type Explanation,
  type Language,
  type Line,
  narrateAll,
  readCapsule,
  resolveScenario,
  tell,
} from '../../../api/index.ts';
import { say } from '../../../api/message.ts';
import { ASSERTION } from '../../../scenarios/run/failure.ts';
import { propertyName } from '../../../scenarios/text/property.ts';
import type { TraceRow } from '../../../sim/index.ts';
import { type Broken, brokenBy, brokenStories } from './broken.ts';
import { oneIn } from '../../support/amount.ts';

const sentences = ({ lines }: Explanation, language: Language = 'en'): readonly string[] =>
  lines.map((line) => tell(line, language));
const explained = ({ scenario, failure }: Broken): Explanation => explainFailure(scenario, failure);

const lost = brokenBy('ack-outlives-log', 'nothing answered is lost');

describe('a lost write is explained', () => {
  it('by the fault, its effects, and the two rows that contradict each other', () => {
    expect(sentences(explained(lost))).toEqual([
      "3's disk is slow: syncing takes 400ms from now on",
      '3 proposes 1.3: /x = 1',
      '1 acknowledges to 3 that it has 1.3 on disk',
      '1 is killed',
      '1 follows 3 at once, without the 200ms wait: it has heard 2 and 3 name 3 as leader of round 1',
      "3 sends 1 a TRUNC to 1.2 and 1 uncommitted proposal: 1 is at 1.3, but 3's history ends at 1.2",
      '1 truncates 1.3 from its log: it was never committed, and no client has seen it',
      '3 commits 1.3: it counts 1 and 3 (2 of 3, a quorum)',
      "Client 1 hears from server 3: /x = 1 written (server's zxid 1.3)",
      '3 loses power',
      '2 gives up on its leader: it has read nothing from 3 for 2.5s (syncLimit)',
      expect.stringMatching(/^2 leads epoch 2, .* have its history up to 1\.2/) as string,
    ]);
  });

  it('ends with the statement of the property and the values that show the breach', () => {
    const { property, sentence, values, atUs } = explained(lost);
    expect(property).toBe('nothing answered is lost');
    expect(say(sentence, 'en')).toMatch(/^Every write that a client got an answer to/);
    expect(say(values ?? { en: '' }, 'en')).toBe('leader 2, epoch 2, zxid 1.3');
    expect(say(values ?? { en: '' }, 'zh-CN')).toBe('领导者 2，纪元 2，zxid 1.3');
    expect(atUs).toBe(lost.failure.atUs);
  });
});

describe('a split brain is explained', () => {
  it('by the partition, and by the votes that a variant accepts as a quorum', () => {
    const chain = sentences(explained(brokenBy('half-is-a-quorum', 'one elected leader per round')));
    expect(chain).toEqual([
      'The network is partitioned: 1 and 2 | 3 and 4',
      expect.stringMatching(/^2 counts the votes cast for itself: 1 and 2 \(2 of 4; 3 needed\)/) as string,
      expect.stringMatching(/^4 counts the votes cast for itself: 3 and 4 \(2 of 4; 3 needed\)/) as string,
      '2 is LEADING: it finds no better vote in 200ms',
      '4 is LEADING: it finds no better vote in 200ms',
    ]);
  });
});

describe('a run without a fault is explained', () => {
  it('by a start', () => {
    const chain = sentences(explained(brokenBy('ack-overtakes-newleader', 'no protocol violation')));
    expect(chain[0]).toMatch(/^1 starts: /);
    expect(chain.at(-2)).toBe('1 acknowledges to 2 that it has 1.8 on disk');
    expect(chain.at(-1)).toMatch(/^2 expects 1's ACK of NEWLEADER .*but reads an ACK of 1\.8/);
  });
});

/** The explanation of a recorded failure. */
function recorded(name: string): { readonly chain: readonly string[]; readonly values: string } {
  const text = readFileSync(join(import.meta.dirname, `../capsules/${name}.zsim`), 'utf8');
  const { story, failure } = readCapsule(text);
  const explanation = explainFailure(resolveScenario(story), failure);
  return { chain: sentences(explanation), values: say(explanation.values ?? { en: '' }, 'en') };
}

describe('histories that differ are explained', () => {
  it('by the transaction that one server should not have, and the one that belongs there', () => {
    const { chain, values } = recorded('ZOOKEEPER-1154');
    const [, zxid = '', expected = ''] = /zxid (\d+\.\d+), expected (\d+\.\d+)/.exec(values) ?? [];
    expect(zxid).not.toBe(expected);
    expect(chain.join('\n')).toContain(`3 proposes ${expected}: `);
    expect(chain.join('\n')).toMatch(/3 sends 2 a DIFF/);
  });

  it('by the transaction that was not truncated', () => {
    const { chain, values } = recorded('no-trunc');
    expect(values).toBe('server 3, leader 2, epoch 2, in its memory, zxid 1.1');
    expect(chain.at(-2)).toMatch(/after 0\.0, but nothing is truncated/);
  });
});

it('answers to clients are left out if the breach is not about them', () => {
  for (const name of ['ack-before-sync', 'ZOOKEEPER-2845', 'apply-twice', 'forget-accepted-epoch'])
    expect(recorded(name).chain.filter((line) => /^Client \d+ (?:hears|loses)/.test(line))).toEqual([]);
});

it('an event that never happened is explained by the last faults and the last step of each server', () => {
  const scenario = resolveScenario({
    zablab: 3,
    ensemble: { servers: [{ id: 1 }, { id: 2 }, { id: 3, role: 'observer' }], variants: ['observers-count'] },
    network: { partitions: 'stall' },
    steps: [
      { at: '0s', start: 'all' },
      { at: '5s', kill: 1 },
    ],
    until: '6s',
  });
  const rows = traceToBreach(scenario, {
    property: 'a leader is established',
    event: 100_000,
    atUs: 0,
    message: null,
  });
  const lines = new Map([...narrateAll(scenario, rows.rows)].map((line) => [line.row, line]));
  const chain = missingEventRows(rows.rows, lines).map((row) => tell(lines.get(row) as Line, 'en'));
  expect(chain).toContainEqual(expect.stringMatching(/^1 is killed/));
  expect(chain.filter((line) => line.startsWith('2 '))).toHaveLength(1);
  expect(chain.filter((line) => line.startsWith('3 '))).toHaveLength(1);
});

it('describes values in words', () => {
  expect(recorded('forget-accepted-epoch').values).toBe(
    'server 2, the epoch it has promised, before 1, after 0, not on its disk',
  );
  expect(recorded('apply-twice').values).toMatch(/, delivered again$/);
});

describe.each(oneIn(5, brokenStories))('$name, $property', (broken) => {
  const { rows, breach } = traceToBreach(broken.scenario, broken.failure);
  const explanation = explained(broken);

  it('the chain has no gap: each row caused the next, preceded it on its process, or kept it from happening', () => {
    for (const end of breach) {
      const way = wayBack(rows, end).map((index) => rows[index] as TraceRow);
      expect(way.at(-1)?.i).toBe(end);
      const [origin] = way;
      expect(origin !== undefined && (isDisturbance(origin) || isFromOutside(origin))).toBe(true);
      for (const [index, row] of way.slice(1).entries()) {
        const before = way[index] as TraceRow;
        expect(row.cause === before.i || row.prevLocal === before.i || isDisturbance(before)).toBe(true);
      }
    }
  });

  it('only its first row is a fault', () => {
    for (const end of breach) {
      const inner = wayBack(rows, end).slice(1, -1);
      expect(inner.filter((index) => isDisturbance(rows[index] as TraceRow))).toEqual([]);
    }
  });

  it('has at most twelve lines, in order, without repetition', () => {
    const { lines } = explanation;
    expect(lines.length).toBeGreaterThan(1);
    expect(lines.length).toBeLessThanOrEqual(12);
    const order = lines.map(({ row }) => row);
    expect(order).toEqual([...new Set(order)].toSorted((a, b) => a - b));
    expect(new Set(sentences(explanation)).size).toBe(lines.length);
  });

  it('is also in Chinese', () => {
    const chain = [
      ...sentences(explanation, 'zh-CN'),
      say(propertyName(explanation.property), 'zh-CN'),
      say(explanation.sentence, 'zh-CN'),
      ...(explanation.values === null ? [] : [say(explanation.values, 'zh-CN')]),
    ];
    for (const sentence of chain) {
      expect(sentence).toMatch(/[\u4e00-\u9fff→]/);
      expect(sentence).not.toMatch(
        /undefined|NaN|null|\[object|[\u4e00-\u9fff][,:;?()]|[\u4e00-\u9fff][A-Za-z0-9/]/,
      );
    }
  });

  it('is the same each time', () => {
    expect(explained(broken)).toEqual(explanation);
  });
});

it('a failed assertion is explained by what led to it', () => {
  // The run stops at an event as a failed assertion would stop it: no property has broken by then.
  const failure = { property: ASSERTION, event: 200, atUs: 220_000, message: 'a claim of the model' };
  const explanation = explainFailure(lost.scenario, failure);
  expect(say(explanation.sentence, 'en')).toBe('a claim of the model');
  expect(explanation.values).toBeNull();
  expect(explanation.lines.length).toBeGreaterThan(1);
});
