/** Creates the state of the page, and connects it to the worker and the address. */
import { computed, effect, untracked } from '@preact/signals';
import { loadSpeech } from '../words/speech.ts';
import { type Address, readAddress, writeAddress } from './address.ts';
import { AddressBar, keptUndoing } from './addressBar.ts';
import { changingActions } from './changing.ts';
import { drawings } from './counters.ts';
import type { Act, Lab } from './lab.ts';
import { reportNotLoaded } from './notLoaded.ts';
import { lessMotion } from './lessMotion.ts';
import { tables } from './preferences.ts';
import { Playing } from './playing.ts';
import { DEFAULT_STORY, fingerprintOf, isOpening, isPlain, isSameSource, languageIn } from './requests.ts';
import { Runs } from './runs.ts';
import { type LabState, labState } from './state.ts';
import { nothingDone } from './undoing.ts';

/** @returns The lab, when the language of its address has been loaded. */
export async function createLab(): Promise<Lab> {
  const asked = readAddress(location.hash, DEFAULT_STORY);
  const state = labState(asked, await loadSpeech(languageIn(asked), !isPlain(asked) && !isOpening(asked)));
  const { address, replay, cursor, undoing } = state;
  undoing.value = keptUndoing();
  const bar = new AddressBar();
  // A figure keeps its address, so it can start again, and the history of the page around it stays as it is.
  const isFixed = computed(() => address.value.preset === 'embed');
  const runs = new Runs(state, bar);
  const { player, ...acts } = actsOn(state, runs);
  loadWantedSpeech(state);
  // A link says whether the tables are open. The first screen has no address of its own, so it plays again when it is loaded again.
  const linked = computed(() =>
    writeAddress({
      ...address.value,
      tables: state.screen.value === 'tables',
      traffic: state.layers.value.has('traffic'),
    }),
  );
  const isFirst = computed(() => state.screen.value === 'start' && isPlain(address.value));
  const firstAddress = (): string =>
    writeAddress({ ...address.value, view: 'learn' }).replace(/view=learn&?/, '');
  effect(() =>
    isFixed.value ? bar.forget() : bar.show(isFirst.value ? firstAddress() : linked.value, undoing.value),
  );
  addEventListener('hashchange', () => {
    player.stop();
    runs.follow(readAddress(location.hash, DEFAULT_STORY), keptUndoing());
  });
  Object.assign(globalThis, {
    zablabCounters: () => ({ drawn: drawings(), steps: replay.value?.store.steps ?? 0 }),
  });
  const part = <Value>(read: (all: Address) => Value) => computed(() => read(address.value));
  runs.start({ initialRow: asked.at });
  return {
    ...state,
    us: computed(() => cursor.value.us),
    speed: part((all) => all.speed),
    selection: part((all) => all.selection),
    language: computed(() => state.speech.value.language),
    wantPanelWords: () => {
      state.arePanelWordsWanted.value = true;
    },
    theme: part((all) => all.theme),
    logs: part((all) => all.logs ?? ''),
    view: part((all) => all.view),
    homework: part((all) => all.homework),
    isFigure: part((all) => all.layers !== undefined),
    preset: part((all) => all.preset),
    tab: part((all) => all.tab),
    lesson: part((all) => all.lesson),
    beside: part((all) => all.beside),
    link: computed(() => `${location.href.replace(/#.*$/su, '')}${linked.value}`),
    canUndo: computed(() => undoing.value.past.length + address.value.interventions.length > 0),
    canRedo: computed(() => undoing.value.future.length > 0),
    act: acts,
  };
}

/** Loads the language that the address asks for, and the words that parts of the page are waiting for. */
function loadWantedSpeech({ address, speech, arePanelWordsWanted, notice, words }: LabState): void {
  effect(() => {
    // Only the first run has no faults and no clients, whose sentences come with the words of panels.
    if (!isPlain(address.value) && !isOpening(address.value)) arePanelWordsWanted.value = true;
  });
  effect(() => {
    const asked = languageIn(address.value);
    const isComplete = arePanelWordsWanted.value;
    const announced = speech.peek();
    if (announced.language === asked && announced.isComplete === isComplete) return;
    loadSpeech(asked, isComplete).then(
      (loaded) => {
        // What is wanted may have changed, and the answers come in any order.
        if (languageIn(address.peek()) === asked && arePanelWordsWanted.peek() === isComplete)
          speech.value = loaded;
      },
      () => reportNotLoaded({ notice, words }),
    );
  });
}

function actsOn(state: LabState, runs: Runs): Act & { readonly player: Playing } {
  const { address, replay, screen, drift, change } = state;
  const player = new Playing(state, runs.seeker);
  // The first screen plays by itself.
  effect(() => {
    const run = replay.value;
    untracked(() => {
      if (run !== null && screen.value === 'start' && isPlain(address.value) && !lessMotion().matches)
        player.playUntil(run.lastRow, 'reading');
    });
  });
  return {
    player,
    ...playbackActions(state, runs, player),
    ...viewActions(state, runs),
    ...changingActions(state, runs, player),
    move: (to) => player.move(to),
    ask(wanted, initialRow) {
      player.stop();
      runs.ask(wanted, initialRow ?? null);
    },
    vary(changes, field) {
      player.stop();
      runs.departures++;
      runs.runWith({ ...changes, at: null }, { initialRow: null, isStep: false, form: { field } });
    },
    outcome: runs.outcome,
    together: (changes, entry = 'push') => runs.together(changes, entry),
    forgetFingerprint() {
      drift.value = null;
      if (replay.value !== null) change({ fingerprint: fingerprintOf(replay.value.summary) });
    },
    keepFingerprint() {
      drift.value = null;
    },
    query: runs.query,
    askWhatIf: (winner) => runs.askWhatIf(winner),
    fetch: (i) => runs.fetch(i),
  };
}

/** What has to stop the playback first. */
const playbackActions = ({ address, playing, change }: LabState, runs: Runs, player: Playing) =>
  ({
    goTo(i) {
      player.stop();
      runs.seeker.goTo(i);
    },
    setTraffic(traffic) {
      player.director.finish();
      player.stop();
      change({ traffic });
    },
    open(view) {
      player.stop();
      runs.open(view);
    },
    startAgain() {
      player.stop();
      const own = readAddress(location.hash, DEFAULT_STORY);
      const { source, seed, settings } = address.value;
      runs.follow(isSameSource(own.source, source) ? { ...own, seed, settings } : own, nothingDone);
      player.move('toStart');
    },
    setSpeed(speed) {
      change({ speed });
      if (playing.value === null) return;
      player.stop();
      player.move('play');
    },
  }) satisfies Partial<Act>;

/** What changes how a run is shown, and not the run or the cursor. */
const viewActions = ({ address, change }: LabState, runs: Runs) =>
  ({
    setView: (view) => change({ view }),
    setTables(choice) {
      tables.set(choice);
      const { view, preset } = address.value;
      const next = {
        tables: choice === 'open',
        traffic: null,
        view: view === 'start' ? view : 'run',
        preset: preset === 'lab' ? 'explore' : preset,
      } as const;
      runs.together(() => change(next), view === 'election' ? 'push' : 'replace');
    },
    select: (selection) => change({ selection }),
    setLanguage: (language) => change({ language }),
    setTheme: (theme) => change({ theme }),
    setPreset: (preset) => change({ preset, view: address.value.view === 'election' ? 'election' : 'run' }),
    openTab: (tab) => change({ tab, tables: true, view: 'run' }),
    setHomework: (homework) => change({ homework }),
    setLesson: (lesson) => change({ lesson }),
    compare: (beside) => change({ beside }),
  }) satisfies Partial<Act>;
