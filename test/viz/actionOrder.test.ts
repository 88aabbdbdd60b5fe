/** Orders of actions and answers that have hung the page, shown a wrong value or lost the reader's work. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { changeRule } from '../../viz/fuzzer/searches.ts';
import type { HandAction } from '../../viz/state/lab.ts';
import { Tab } from './openTab.ts';
import { FAILURE, OPENING, plain, STORIES } from './smallStories.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const verbsOn = ({ lab }: Tab) => lab.request.value.interventions.map((text) => text.split(' ')[1]);

async function press(tab: Tab, ...actions: readonly HandAction[]): Promise<void> {
  for (const action of actions) tab.lab.act.byHand(action);
  await tab.settle();
}

async function openAtEnd(options?: Parameters<typeof Tab.open>[1]): Promise<Tab> {
  const tab = await Tab.open(OPENING, options);
  tab.lab.act.move('toEnd');
  return tab;
}

describe('an answer of the worker', () => {
  it('is kept if it comes before its run is shown, and the failure opens at its harm', async () => {
    const tab = await Tab.open(OPENING);
    tab.lab.act.ask(FAILURE);
    await tab.deliver(2);
    expect([tab.lab.progress.value, tab.lab.explained.value]).toEqual([0, null]);
    await tab.settle();
    const { explained, causes, shown } = tab.lab;
    expect(causes.value?.length).toBeGreaterThan(0);
    expect(shown.value?.i).toBe(explained.value?.harm?.row ?? shown.value?.replay.summary.breach?.row);
  });

  it('is about the shown run, whatever the worker has run since', async () => {
    const tab = await Tab.open(OPENING);
    const { act, replay, notice } = tab.lab;
    const digest = replay.value?.summary.digest ?? '';
    act.ask(STORIES[1]);
    await tab.deliver(0);
    const reply = act.query('subtree', { digest, row: replay.value?.lastRow ?? 0, server: 1, path: '/x' });
    await tab.settle();
    expect(await reply).toMatchObject({ answer: [{ path: '/x' }] });
    expect(notice.value).toBeNull();
  });

  it('that refuses an edit leaves the edit before it, and keeps what was typed', async () => {
    const tab = await Tab.open(OPENING);
    const { act, request, refusal } = tab.lab;
    act.vary({ seed: null, settings: { 'start.1': '1s' } });
    act.vary({ seed: null, settings: { 'start.1': '1s', 'zxid.2': 'x' } });
    await tab.settle();
    expect(request.value.settings).toEqual({ 'start.1': '1s' });
    expect(refusal.value?.request.settings).toEqual({ 'start.1': '1s', 'zxid.2': 'x' });
    expect(await act.outcome()).toBeNull();
    act.vary({ seed: null, settings: { 'zxid.2': 'y' } });
    act.vary({ seed: null, settings: { 'zxid.2': 'y', 'round.3': '2' } });
    await tab.settle();
    expect(refusal.value?.request.settings).toEqual({ 'zxid.2': 'y', 'round.3': '2' });
    expect(location.hash).not.toContain('zxid');
  });

  it('says that code cannot be loaded, and the run stays', async () => {
    const tab = await openAtEnd();
    tab.isServerGone = true;
    await press(tab, { kind: 'kill', server: 3 });
    const { notice, words, progress, canUndo } = tab.lab;
    expect([notice.value, progress.value, canUndo.value]).toEqual([words.value.notLoaded, null, false]);
  });
});

describe('an action', () => {
  it('that is pressed twice kills once, and a quick next one comes after it', async () => {
    const tab = await openAtEnd({ isMotionReduced: false });
    await press(tab, { kind: 'kill', server: 1 }, { kind: 'kill', server: 1 }, { kind: 'write', server: 2 });
    expect([verbsOn(tab), tab.lab.plan.value.branches.length]).toEqual([['kill', 'write'], 1]);
  });

  it('from the console or a menu waits for the one before it, and gets its own run', async () => {
    const tab = await openAtEnd();
    const runs = ['kill 1', 'kill 1', 'pause 2'].map((words) => tab.lab.act.interveneHere(words));
    await tab.settle();
    expect((await Promise.all(runs)).map((run) => run?.summary.interventions.length)).toEqual([
      1,
      undefined,
      2,
    ]);
    expect(verbsOn(tab)).toEqual(['kill', 'pause']);
  });

  it('is one entry of Undo after Reset, after a reload, and after Back from another story', async () => {
    const tab = await openAtEnd();
    await press(tab, { kind: 'cut', side: [1] }, { kind: 'write', server: 1 });
    const done = tab.lab.request.value;
    expect(verbsOn(tab)).toEqual(['partition', 'open', 'write']);
    tab.lab.act.ask({ ...done, ...plain });
    await tab.settle();
    await tab.reload();
    tab.lab.act.ask(STORIES[1]);
    await tab.settle();
    tab.back();
    const undone = [];
    for (let presses = 0; presses < 3; presses++) {
      tab.lab.act.undo();
      await tab.settle();
      undone.push(verbsOn(tab));
    }
    expect(undone).toEqual([['partition', 'open', 'write'], ['partition'], []]);
  });

  it('in a field is one entry, however many keys it has', async () => {
    const tab = await Tab.open(OPENING);
    const { act, request } = tab.lab;
    act.vary({ seed: null, settings: { 'round.1': '2' } }, 'round.1');
    for (const zxid of ['1', '1.5'])
      act.vary({ seed: null, settings: { 'round.1': '2', 'zxid.1': zxid } }, 'zxid.1');
    act.undo();
    await tab.settle();
    expect(request.value.settings).toEqual({ 'round.1': '2' });
  });

  it('in a figure is taken back by From the start, and its sliders stay', async () => {
    const tab = await Tab.open(`${OPENING}&preset=embed&layers=votes,clocks,actions&tickTime=2000`);
    const { act, request } = tab.lab;
    act.vary({ seed: null, settings: { tickTime: '500' } }, 'tickTime');
    await tab.settle();
    act.move('toEnd');
    await press(tab, { kind: 'kill', server: 1 });
    expect(verbsOn(tab)).toEqual(['kill']);
    act.startAgain();
    await tab.settle();
    expect(request.value).toMatchObject({ settings: { tickTime: '500' }, interventions: [] });
  });
});

/** A figure that searches, with the failure that it has found. */
async function figureWithFailure(): Promise<Tab> {
  const tab = await Tab.open(`${OPENING}&preset=embed&layers=search,votes`);
  const { act, isFailure } = tab.lab;
  const story =
    'zablab: 3\nname: found\nensemble: { servers: 2, variants: [half-is-a-quorum] }\nsteps: [{ at: 0s, start: all }]';
  const opening = act.query('opened', { files: [new File([story], 'found.yaml')] });
  await tab.settle();
  const reply = await opening;
  if (!('answer' in reply && 'source' in reply.answer)) throw new Error('the story was not opened');
  act.ask({ ...plain, source: reply.answer.source });
  await tab.settle();
  expect(isFailure.value).toBe(true);
  return tab;
}

it('a file leaves the figure, also if it has the story that the figure shows', async () => {
  const tab = await figureWithFailure();
  const { act, isFigure, request } = tab.lab;
  expect(isFigure.value).toBe(true);
  act.ask({ ...request.value, isOpened: true });
  await tab.settle();
  expect(isFigure.value).toBe(false);
});

it('another rule takes the failure of the last rule out of the figure', async () => {
  const tab = await figureWithFailure();
  const { isFailure, isFigure, replay } = tab.lab;
  changeRule(tab.lab, 'no-trunc');
  await tab.settle();
  expect([isFailure.value, isFigure.value, replay.value?.summary.variants]).toEqual([
    false,
    true,
    ['no-trunc'],
  ]);
});
