/** What can be pressed at a moment: each is an intervention, and what makes no sense says why. */
import { describe, expect, it } from 'vitest';
import { resolveScenario, readIntervention, storyNamed, withInterventions } from '../../../api/index.ts';
import type { Scenario } from '../../../api/index.ts';
import { sayFrom } from '../../../scenarios/text/catalogue.ts';
import { chineseTelling } from '../../../scenarios/text/zh-CN/telling.ts';
import { englishTelling } from '../../../scenarios/text/telling.ts';
import {
  buttonActions,
  clockWords,
  type FaultAction,
  actionOfKey,
  diskActions,
  factsOf,
  healAll,
  isLatency,
  isolate,
  linkActions,
  newAddress,
  processActions,
} from '../../../viz/experiment/faults/faultActions.ts';
import type { ClusterState } from '../../../viz/trace/clusterState.ts';
import { lastRowOfEvent } from '../../../viz/trace/instants.ts';
import { manyTroubles } from '../../viz/manyTroubles.ts';
import { replayOfRun, replayOfStory } from '../../../tools/generate/gallery/replays.ts';
import { execute } from '../../../viz/worker/execute.ts';

const story: Scenario = storyNamed('fresh-five') as Scenario;
const quiet = replayOfStory('fresh-five');
const atEnd = quiet.store.stateAfter(quiet.lastRow);

/** The state right after something that was done at the end of a story. */
function stateAfter(...words: readonly string[]): ClusterState {
  const texts = words.map((one) => `20s ${one}`);
  const { summary, columns, store } = replayOfStory('fresh-five', {}, texts);
  return store.stateAfter(lastRowOfEvent(columns, summary.interventions.at(-1) ?? 0));
}

function everythingIn(state: ClusterState): readonly FaultAction[] {
  const facts = factsOf(state);
  return [
    ...facts.servers.flatMap(({ id }) => [
      ...(['lost', 'prefix', 'torn'] as const).flatMap((unsynced) => processActions(facts, id, unsynced)),
      ...diskActions(facts, id, '50ms'),
      ...(['process', 'link', 'disk'] as const).flatMap((group) =>
        buttonActions(facts, group, id, (id % 3) + 1),
      ),
      ...facts.servers
        .filter((other) => other.id !== id)
        .flatMap((other) =>
          (['both', 'there', 'back'] as const).flatMap((ways) =>
            linkActions(facts, [id, other.id], ways, '1ms..3ms'),
          ),
        ),
      isolate(facts, id),
      newAddress(facts, id),
    ]),
    healAll(facts),
  ];
}

const reasonOf = (actions: readonly FaultAction[], name: string): string | null => {
  const reason = actions.find((action) => action.name === name)?.reason ?? null;
  return reason === null ? null : sayFrom(englishTelling, reason);
};

describe('whatever can be pressed', () => {
  it('is an intervention that the story takes, whether or not it makes sense now', () => {
    for (const { words } of everythingIn(atEnd)) {
      const text = `20s/1 ${words}`;
      expect(readIntervention(text)).toMatchObject({ at: '20s', behind: 1 });
      expect(() => resolveScenario(withInterventions(story, [text]))).not.toThrow();
    }
  });

  it('has a reason in both languages where it makes none', () => {
    const down = stateAfter('kill 2');
    for (const state of [quiet.store.stateAfter(0), atEnd, down])
      for (const { reason } of everythingIn(state)) {
        if (reason === null) continue;
        expect(sayFrom(englishTelling, reason)).not.toBe('');
        expect(sayFrom(chineseTelling, reason)).toMatch(/\p{Script=Han}/u);
      }
  });

  it('is there all along a run full of troubles', () => {
    const run = replayOfRun(execute(manyTroubles));
    for (let i = 0; i <= run.lastRow; i += 400)
      for (const { words } of everythingIn(run.store.stateAfter(i)))
        expect(readIntervention(`1s ${words}`)).toBeDefined();
  });
});

describe('a server', () => {
  it('that runs can be killed and restarted, one that is down can be started', () => {
    const up = processActions(factsOf(atEnd), 3, 'lost');
    expect(up.map(({ words }) => words)).toEqual(['kill 3', 'powerOff 3 lost', 'restart 3', 'pause 3']);
    expect(up.map(({ reason }) => reason)).toEqual([null, null, null, null]);
    const down = processActions(factsOf(stateAfter('kill 3')), 3, 'torn');
    expect(down.map(({ words }) => words)).toEqual(['kill 3', 'powerOff 3 torn', 'start 3', 'pause 3']);
    expect(reasonOf(down, 'kill')).toBe('server 3 is not running');
    expect(reasonOf(down, 'start')).toBeNull();
    expect(reasonOf(down, 'pause')).toBe('server 3 is not running');
  });

  it('that is paused can resume', () => {
    const actions = processActions(factsOf(stateAfter('pause 2')), 2, 'lost');
    expect(actions.at(-1)).toEqual({ name: 'resume', words: 'resume 2', reason: null });
  });

  it('has a disk that is repaired, freed or lost only where that makes sense', () => {
    const actions = [...diskActions(factsOf(atEnd), 1, '50ms'), ...buttonActions(factsOf(atEnd), 'disk', 1)];
    expect(actions[0]).toEqual({ name: 'slowDisk', words: 'slowDisk 1 50ms', reason: null });
    expect(reasonOf(actions, 'repairDisk')).toBe('the disk of server 1 has no errors');
    expect(reasonOf(actions, 'freeDisk')).toBe('the disk of server 1 is not full');
    expect(reasonOf(actions, 'loseDisk')).toBe('server 1 is running');
    const full = buttonActions(factsOf(stateAfter('fillDisk 1')), 'disk', 1);
    expect(reasonOf(full, 'fillDisk')).toBe('the disk of server 1 is already full');
    expect(reasonOf(full, 'freeDisk')).toBeNull();
  });

  it('can be cut off from one other, one way or both', () => {
    const facts = factsOf(stateAfter('cut 1>3'));
    expect(linkActions(facts, [1, 3], 'there', '1ms')[0]).toMatchObject({
      words: 'cut 1>3',
      reason: { id: 'impossible.cut' },
    });
    expect(linkActions(facts, [1, 3], 'back', '1ms')[0]).toMatchObject({ words: 'cut 3>1', reason: null });
    expect(linkActions(facts, [3, 1], 'back', '1ms')[0]).toMatchObject({ words: 'cut 1>3' });
    expect(reasonOf(linkActions(facts, [1, 3], 'both', '1ms'), 'heal')).toBeNull();
    expect(reasonOf(linkActions(facts, [1, 2], 'both', '1ms'), 'heal')).toBe('the link 1–2 is not cut');
    expect(reasonOf([healAll(facts)], 'healAll')).toBeNull();
    expect(reasonOf([healAll(factsOf(atEnd))], 'healAll')).toBe('no link is cut');
  });

  it('that is isolated reaches no other server', () => {
    const { words } = isolate(factsOf(atEnd), 3);
    expect(words).toBe('partition 3|1,2,4,5');
    const { cuts } = factsOf(stateAfter(words));
    expect(cuts).toHaveLength(8);
    expect(cuts.every((cut) => cut.includes(3))).toBe(true);
  });

  it('answers to single keys, by what makes sense', () => {
    const facts = factsOf(atEnd);
    expect(['c', 'S', 'p', 'q'].map((key) => actionOfKey(facts, 2, key)?.words ?? null)).toEqual([
      'kill 2',
      'restart 2',
      'pause 2',
      null,
    ]);
    expect(actionOfKey(factsOf(stateAfter('kill 2')), 2, 's')?.words).toBe('start 2');
    expect(actionOfKey(factsOf(stateAfter('kill 2')), 2, 'c')?.reason).toMatchObject({
      id: 'impossible.notRunning',
    });
  });
});

describe('what is typed', () => {
  it.each([
    ['100', '', 'clock 3 rate 1'],
    ['50', '-3s', 'clock 3 rate 0.5 jump -3s'],
    ['', '500ms', 'clock 3 jump 500ms'],
    ['', '1h', 'clock 3 jump 1h'],
    ['0', '', null],
    ['-5', '', null],
    ['1e999', 'soon', null],
    ['', '', null],
  ])('a rate of "%s" and a jump of "%s" is %s', (rate, jump, words) => {
    expect(clockWords(3, rate, jump)).toBe(words);
    expect(words === null ? { clock: 3 } : readIntervention(`1s ${words}`)).toMatchObject({ clock: 3 });
  });

  it('accepts latencies and nothing else', () => {
    for (const text of ['200ms', ' 1.5s ', '1ms..3ms', '0us', '1min']) {
      expect(isLatency(text)).toBe(true);
      expect(readIntervention(`1s delay 1-2 ${text.trim()}`)).toBeDefined();
    }
    for (const text of ['', '200', 'fast', '1ms..', '-1ms', '3ms..1ms', '1 ms', '1ms; kill 3', '1ms kill'])
      expect(isLatency(text)).toBe(false);
  });
});
