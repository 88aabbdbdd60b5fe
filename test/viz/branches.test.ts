/** Branches: what is done to a run, where, and how it is taken back. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { BRANCHES_MAX, readAddress, writeAddress } from '../../viz/state/address.ts';
import { continuationAt } from '../../viz/state/continuation.ts';
import { fieldsOf, type Plan, planIn, shownIn } from '../../viz/state/plan.ts';
import { afterAction, nothingDone, versionIn } from '../../viz/state/undoing.ts';
import {
  extended,
  forked,
  initialRowBetween,
  nameFor,
  redone,
  renamed,
  showing,
  undone,
  without,
  withoutBranch,
} from '../../viz/state/planChanges.ts';
import { chinese } from '../../tools/generate/gallery/allWords.ts';
import { english } from '../../tools/generate/gallery/allWords.ts';
import { instantAfter, lastRowOfEvent } from '../../viz/trace/instants.ts';
import { kindAt } from '../../viz/trace/columns.ts';
import { momentAt } from '../../scenarios/story/intervention/moments.ts';
import type { Replay } from '../../viz/trace/replay.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { isFull } from '../support/amount.ts';

const noPlan: Plan = { branches: [{ name: null, interventions: [] }], shown: 0 };

const plain = readAddress('', 'fresh-five');

type Change = (plan: Plan) => Plan;

const intervention = fc.constantFrom(
  '1s kill 1',
  '2s kill 2',
  '3s/2 cut 1>3',
  '4s heal all',
  '5s write 1 /a="x;y: z"',
);
const place = fc.nat({ max: 5 });
const changes: fc.Arbitrary<Change> = fc.oneof(
  intervention.map(
    (text): Change =>
      (plan) =>
        extended(plan, text) ?? plan,
  ),
  fc.tuple(intervention, fc.nat({ max: 3 })).map(
    ([text, kept]): Change =>
      (plan) =>
        forked(plan, shownIn(plan).interventions.slice(0, kept), text, text) ?? plan,
  ),
  place.map(
    (at): Change =>
      (plan) =>
        without(plan, at),
  ),
  place.map(
    (at): Change =>
      (plan) =>
        showing(plan, at),
  ),
  place.map(
    (at): Change =>
      (plan) =>
        withoutBranch(plan, at),
  ),
  fc.tuple(place, fc.string({ unit: 'grapheme' })).map(
    ([at, name]): Change =>
      (plan) =>
        renamed(plan, at, name),
  ),
);

describe('a plan', () => {
  it('has always one branch that is shown, and is read from its address as it was written', async () => {
    await fc.assert(
      fc.property(fc.array(changes, { maxLength: 40 }), (all) => {
        const plan = all.reduce((before, change) => change(before), noPlan);
        expect(shownIn(plan)).toBeDefined();
        expect(plan.branches.length).toBeLessThanOrEqual(BRANCHES_MAX);
        const address = readAddress(writeAddress({ ...plain, ...fieldsOf(plan) }), 'x');
        expect(planIn(address)).toEqual(plan);
      }),
      { numRuns: 200 },
    );
  });

  it('is taken back step by step to where it began, and forth again to where it ended', async () => {
    await fc.assert(
      fc.property(fc.array(changes, { maxLength: 20 }), (all) => {
        const first = versionIn(plain);
        let now = { version: first, undoing: nothingDone };
        for (const change of all) {
          const version = { ...first, ...fieldsOf(change(planIn(now.version))) };
          now = { version, undoing: afterAction(now.undoing, now.version, version) };
        }
        const end = now.version;
        for (const _ of all) now = undone(now.undoing, now.version) ?? now;
        expect(now.version).toEqual(first);
        for (const _ of all) now = redone(now.undoing, now.version) ?? now;
        expect(now.version).toEqual(end);
      }),
      { numRuns: 100 },
    );
  });

  it('of a link loses its last action, which for a Write includes the session that it has opened', () => {
    const cut = '9s partition 1|2,3,4,5';
    const write = ['8.95s open 1 client 1', '10s write 1 /colour=red client 1 session kept'];
    const opened = versionIn({ ...plain, interventions: [cut, ...write] });
    const back = undone(nothingDone, opened);
    expect(back?.version.interventions).toEqual([cut]);
    expect(redone(back?.undoing ?? nothingDone, back?.version ?? opened)?.version).toEqual(opened);
    expect(undone(nothingDone, versionIn(plain))).toBeNull();
  });

  it('has no two branches that do the same: the one that was there is shown', () => {
    const first = forked(noPlan, [], '1s kill 1', 'a') ?? noPlan;
    const second = forked(showing(first, 0), [], '1s kill 1', 'b');
    expect(second).toEqual({ ...first, shown: 1 });
  });

  it('keeps its last branch, and shows the one before a branch that goes', () => {
    expect(withoutBranch(noPlan, 0)).toBe(noPlan);
    const three: Plan = {
      branches: ['a', 'b', 'c'].map((name) => ({ name, interventions: [] })),
      shown: 2,
    };
    expect(withoutBranch(three, 2)).toMatchObject({ shown: 1, branches: [{ name: 'a' }, { name: 'b' }] });
    expect(withoutBranch(three, 0)).toMatchObject({ shown: 1, branches: [{ name: 'b' }, { name: 'c' }] });
  });

  it('is full at some point', () => {
    const all = Array.from({ length: BRANCHES_MAX }, (_, k) => ({
      name: null,
      interventions: [`${k}s kill 1`],
    }));
    expect(forked({ branches: all, shown: 0 }, [], '99s kill 1', 'x')).toBeNull();
  });

  it('names a branch by what was done, in the language of the page', () => {
    expect(nameFor('1.24s/2 kill 3', english.branchName)).toBe('kill 3 at 1.240 s');
    expect(nameFor('1.24s/2 kill 3', chinese.branchName)).toBe('1.240 s kill 3');
    expect(nameFor('3.004378s kill 3', english.branchName)).toBe('kill 3 at 3.004 s');
    expect(nameFor('nonsense', english.branchName)).toBe('nonsense');
  });
});

describe('where one looks when something is done or taken back', () => {
  const none = { interventions: [], rows: [] };
  const killed = { interventions: ['1s kill 1', '2s kill 2'], rows: [100, 300] };

  it('is what was done', () => {
    expect(initialRowBetween(none, killed, 50)).toBe(100);
    expect(initialRowBetween({ interventions: ['1s kill 1'], rows: [100] }, killed, 50)).toBe(300);
  });

  it('is before what has gone, but never later than one was', () => {
    expect(initialRowBetween(killed, none, 500)).toBe(99);
    expect(initialRowBetween(killed, none, 50)).toBe(50);
    expect(initialRowBetween(killed, killed, 50)).toBe(50);
  });
});

/** Directly after the event at a row, as the page writes it if there is no other intervention at that instant. */
function textAfter({ columns }: Replay, i: number, words: string): string {
  const { us, events } = instantAfter(columns, i);
  const { at, behind } = momentAt(us, events);
  return `${at}${behind === undefined ? '' : `/${behind}`} ${words}`;
}

describe('what is done directly after an event', () => {
  const story = replayOfStory('fresh-five');

  it('comes next, and all rows before it are those of the old run', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: story.lastRow }), fc.constantFrom(1, 2, 3), (i, server) => {
        const done = replayOfStory('fresh-five', {}, [textAfter(story, i, `kill ${server}`)]);
        const [row = -1] = done.summary.interventions;
        expect(row).toBe(lastRowOfEvent(story.columns, i) + 1 - expectationsAt(story, i));
        expect(kindAt(done.columns, row)).toBe('fault');
        for (let before = 0; before < row; before++) {
          expect(done.columns.times[before]).toBe(story.columns.times[before]);
          expect(kindAt(done.columns, before)).toBe(kindAt(story.columns, before));
        }
      }),
      { numRuns: isFull ? 6 : 2 },
    );
  });

  it('at the end lets the run continue, and anywhere else makes a branch', () => {
    expect(continuationAt(story, [], story.lastRow)).toEqual({ happened: [], continues: true });
    expect(continuationAt(story, [], 300)).toEqual({ happened: [], continues: false });
    const text = textAfter(story, story.lastRow, 'kill 3');
    const longer = replayOfStory('fresh-five', {}, [text]);
    expect(longer.summary.endedAtUs).toBeGreaterThan(story.summary.endedAtUs);
  });

  it('continues with a branch where the cursor stands at what was done last in it', () => {
    const killed = textAfter(story, 300, 'kill 1');
    const texts = [killed, textAfter(replayOfStory('fresh-five', {}, [killed]), 500, 'kill 2')];
    const done = replayOfStory('fresh-five', {}, texts);
    const [first = -1, second = -1] = done.summary.interventions;
    expect(second).toBeGreaterThan(first);
    expect(continuationAt(done, texts, second)).toEqual({ happened: texts, continues: true });
    expect(continuationAt(done, texts, first)).toEqual({ happened: texts.slice(0, 1), continues: false });
    expect(continuationAt(done, texts, second + 40)).toEqual({ happened: texts, continues: false });
  });

  it('has its rows in the order of the request, whatever the order in time', () => {
    const texts = ['6s kill 2', '5s kill 1', '5s pause 3'];
    const { columns, summary } = replayOfStory('fresh-five', {}, texts);
    const rows = summary.interventions;
    expect(rows.map((row) => columns.times[row])).toEqual([6_000_000, 5_000_000, 5_000_000]);
    expect(rows[2]).toBeGreaterThan(rows[1] ?? Number.POSITIVE_INFINITY);
    expect(rows.map((row) => kindAt(columns, row))).toEqual(['fault', 'fault', 'fault']);
  });
});

/** Rows of expectations belong to the last event, and stay after what is done there. */
function expectationsAt({ columns }: Replay, i: number): number {
  let count = 0;
  for (let row = lastRowOfEvent(columns, i); kindAt(columns, row) === 'expect'; row--) count++;
  return count;
}
