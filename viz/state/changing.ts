/** The actions that change a run. Each waits for its turn, so none is lost or overtaken while the worker or the code is on its way. */
import { computed } from '@preact/signals';
import type { BranchActions } from './branching.ts';
import type { Act } from './lab.ts';
import { reportNotLoaded } from './notLoaded.ts';
import type { Playing } from './playing.ts';
import type { Runs } from './runs.ts';
import type { LabState } from './state.ts';

export function changingActions(
  state: LabState,
  runs: Runs,
  player: Playing,
): Pick<Act, keyof BranchActions> {
  const { inTurn, atRest } = turnsOn(state, runs, player);
  const { motions, layers, playing } = state;
  /** Of the last `interveneHere`, until its run is shown. */
  let awaitedWords: string | null = null;
  return {
    byHand: (action) =>
      void inTurn(async (actions, isWanted) => {
        await atRest();
        if (isWanted()) player.catchUp();
        await atRest();
        const outcomeRow = isWanted() ? actions.byHand(action) : null;
        if (outcomeRow !== null)
          void runs
            .outcome()
            .then((run) => run && player.playUntil(outcomeRow(run, motions.value), 'hurried'));
      }),
    async interveneHere(words, options) {
      // A double click is one action.
      if (words === awaitedWords) return null;
      awaitedWords = words;
      // A fault during playback does not stop it: the changed run plays on.
      const plays = playing.value !== null || options?.plays === true;
      const isEarly = state.progress.value !== null;
      const asked = await inTurn(async (actions, isWanted) => {
        await atRest();
        if (isEarly && isWanted()) player.catchUp();
        await atRest();
        if (!isWanted()) return null;
        player.stop();
        return (await actions.interveneHere(words)) ? { outcome: runs.outcome() } : null;
      });
      const run = (await asked?.outcome) ?? null;
      if (awaitedWords === words) awaitedWords = null;
      if (run === null) return null;
      if (!layers.value.has('traffic')) player.playUntil(motions.value.at(-1)?.to ?? run.lastRow, 'hurried');
      else if (plays) player.move('play');
      return run;
    },
    behind: async (instant) => (await inTurn((actions) => actions.behind(instant))) ?? instant.events,
    intervene: (text, options) => void inTurn((actions) => actions.intervene(text, options)),
    undo: () => void inTurn((actions) => actions.undo()),
    redo: () => void inTurn((actions) => actions.redo()),
    showBranch: (place) => void inTurn((actions) => actions.showBranch(place)),
    renameBranch: (place, name) => void inTurn((actions) => actions.renameBranch(place, name)),
    removeBranch: (place) => void inTurn((actions) => actions.removeBranch(place)),
    removeIntervention: (place) => void inTurn((actions) => actions.removeIntervention(place)),
  };
}

function turnsOn(state: LabState, runs: Runs, player: Playing) {
  let turns: Promise<unknown> = Promise.resolve();
  const isAtRest = computed(() => state.progress.value === null && runs.seeker.wanted.value === null);
  /** The code is loaded when a run is changed for the first time. */
  const load = async (): Promise<BranchActions> =>
    (await import('./branching.ts')).branchActions({
      ...state,
      edit(fields, options) {
        player.stop();
        runs.edit(fields, options);
      },
      async count(instant) {
        const reply = await runs.query('interventionPlace', { request: state.request.value, ...instant });
        return 'answer' in reply ? reply.answer : instant.events;
      },
    });
  return {
    /** @returns Null if the reader has meanwhile asked for another run, or the code cannot be loaded. */
    inTurn: <Result>(use: (actions: BranchActions, isWanted: () => boolean) => Result | Promise<Result>) => {
      const { departures } = runs;
      const isWanted = (): boolean => departures === runs.departures;
      const turn = turns.then(load).then(
        (actions) => (isWanted() ? use(actions, isWanted) : null),
        () => void reportNotLoaded(state),
      );
      turns = Promise.allSettled([turn]);
      return turn;
    },
    /** Until the run that was asked for is shown, with the cursor in its place. */
    atRest: async (): Promise<void> => {
      // The action that has asked for the run hears of it first.
      await runs.outcome();
      while (!isAtRest.value) {
        const { promise, resolve } = Promise.withResolvers<void>();
        const stop = isAtRest.subscribe((isThere) => isThere && resolve());
        await promise;
        stop();
      }
    },
  };
}
