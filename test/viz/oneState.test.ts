/** What the page shows follows from the story, the reader's actions and the cursor, whenever the answers of the worker arrive. */
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import type { HandAction, Lab } from '../../viz/state/lab.ts';
import type { RunRequest } from '../../viz/trace/protocol.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { isFull } from '../support/amount.ts';
import { FAILURE, OPENING, plain, STORIES } from './smallStories.ts';
import { Tab } from './openTab.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Undo and Redo move through a list of requests. */
class Model {
  past: RunRequest[] = [];
  future: RunRequest[] = [];
  now: RunRequest;

  constructor(first: RunRequest) {
    this.now = first;
  }

  /** Another story begins a new list. */
  act(next: RunRequest): void {
    if (isDeepStrictEqual(next, this.now)) return;
    const isSameStory = isDeepStrictEqual(next.source, this.now.source);
    this.past = isSameStory ? [...this.past, this.now] : [];
    this.future = [];
    this.now = next;
  }

  move(from: RunRequest[], to: RunRequest[]): void {
    const next = from.pop();
    if (next === undefined) return;
    to.push(this.now);
    this.now = next;
  }
}

interface Action {
  readonly name: string;
  run(model: Model, tab: Tab): Promise<void> | void;
}

/** Its moment depends on the cursor, so the model learns it from the page. */
const byHand = (action: HandAction): Action => ({
  name: JSON.stringify(action),
  async run(model, tab) {
    await tab.settle();
    tab.lab.act.move('toEnd');
    tab.lab.act.byHand(action);
    const isDone = (): boolean => !isDeepStrictEqual(tab.lab.request.value, model.now);
    for (let answers = 0; answers < 4 && !isDone(); answers++) await tab.deliver(Math.min(answers, 1));
    const { interventions } = tab.lab.request.value;
    expect(interventions.slice(0, model.now.interventions.length)).toEqual(model.now.interventions);
    model.act({ ...model.now, interventions });
  },
});

const asking = (name: string, request: (now: RunRequest) => RunRequest): Action => ({
  name,
  run(model, { lab }) {
    model.act(request(model.now));
    lab.act.ask(model.now);
  },
});

const varying = (key: string, value: string, isRefused = false): Action => ({
  name: `${key}=${value}`,
  async run(model, tab) {
    const next = { ...model.now, settings: { ...model.now.settings, [key]: value } };
    tab.lab.act.vary(next);
    if (isRefused) await tab.settle();
    else model.act(next);
  },
});

const undo: Action = {
  name: 'Undo',
  run(model, { lab }) {
    model.move(model.past, model.future);
    lab.act.undo();
  },
};

const redo: Action = {
  name: 'Redo',
  run(model, { lab }) {
    model.move(model.future, model.past);
    lab.act.redo();
  },
};

const reload: Action = {
  name: 'reload',
  async run(model, tab) {
    await expectSettled(model, tab);
    const before = pictureOf(tab.lab);
    await tab.reload();
    expect(pictureOf(tab.lab)).toEqual(before);
  },
};

const reset = asking('Reset', ({ source }) => ({ ...plain, source }));
const failure = asking('a broken rule', () => FAILURE);
const kill = byHand({ kind: 'kill', server: 2 });
const write = byHand({ kind: 'write', server: 1 });
const cut = byHand({ kind: 'cut', side: [1] });
const refused = varying('zxid.1', 'x', true);

const actions = fc.oneof(
  fc.constantFrom(kill, write, cut, byHand({ kind: 'start', server: 2 }), byHand({ kind: 'heal' })),
  fc.constantFrom(undo, undo, redo),
  fc.constantFrom(reset, reload, refused, varying('tickTime', '1000')),
  fc.constantFrom(
    failure,
    ...STORIES.map((story, place) => asking(`story ${place}`, () => story)),
    asking('the fix', (now) => ({ ...now, settings: { ...now.settings, variants: '' } })),
  ),
);

const pictureOf = ({ shown, steps, motion, causes }: Lab) => ({
  digest: shown.value?.replay.summary.digest,
  row: shown.value?.row,
  state: shown.value?.state,
  motion: motion.value,
  steps: steps.value,
  causes: causes.value,
});

/** By the request, what a fresh simulator makes of it. */
const truths = new Map<string, ReturnType<typeof runStory>>();

async function expectSettled(model: Model, tab: Tab): Promise<void> {
  await tab.settle();
  const { lab } = tab;
  const key = JSON.stringify(model.now);
  const truth = truths.get(key) ?? runStory(model.now);
  truths.set(key, truth);
  const { summary, recording } = truth;
  expect([lab.progress.value, lab.request.value]).toEqual([null, model.now]);
  expect(lab.replay.value?.summary.digest).toBe(summary.digest);
  const { replay, i = 0, row } = lab.shown.value ?? {};
  const window = recording.window(replay?.store.windowOf(i) ?? 0);
  expect(row?.data).toEqual(window?.data[i - window.first]);
  expect(lab.explained.value !== null).toBe(summary.breach !== null);
  expect(lab.isFailure.value && lab.causes.value === null).toBe(false);
  expect([lab.canUndo.value, lab.canRedo.value]).toEqual([model.past.length > 0, model.future.length > 0]);
}

/** An action, and how many answers arrive before the next one. */
const step = (action: Action, answers = 9) => ({
  action,
  answers,
  toString: () => `${action.name} +${answers}`,
});

it('the page always settles, Undo restores the run, and a link restores the picture', async () => {
  const steps = fc
    .tuple(actions, fc.constantFrom(0, 1, 2, 9))
    .map(([action, answers]) => step(action, answers));
  await fc.assert(
    fc.asyncProperty(fc.array(steps, { minLength: 1, maxLength: 12, size: 'max' }), async (all) => {
      const [model, tab] = [new Model(STORIES[0]), await Tab.open(OPENING)];
      for (const { action, answers } of all) {
        await action.run(model, tab);
        await tab.deliver(answers);
      }
      await reload.run(model, tab);
      await undo.run(model, tab);
      await expectSettled(model, tab);
      const before = pictureOf(tab.lab);
      expect(pictureOf((await Tab.open(tab.lab.link.value)).lab)).toEqual(before);
    }),
    { numRuns: isFull ? 50 : 3 },
  );
});
