/**
 * What the page knows, and what can be done to it. One run, one cursor, one selection; every panel is a function of these signals and keeps no
 * time of its own. A component is drawn again only when a signal that it reads has changed.
 */
import type { ReadonlySignal, Signal } from '@preact/signals';
import type { Language, LocalText } from '../../scenarios/text/language.ts';
import type { TellingMessage } from '../../scenarios/text/tellingTypes.ts';
import type { ProcessId, TraceRow } from '../../sim/index.ts';
import type { LayerName } from '../../scenarios/story/words/show.ts';
import type { HandIn } from '../../scenarios/story/link/handIn.ts';
import type { Motion } from '../trace/motions.ts';
import type { Plan } from './plan.ts';
import type { ClusterState } from '../trace/clusterState.ts';
import type { Instant } from '../trace/instants.ts';
import type { Replay } from '../trace/replay.ts';
import type { Drift } from '../trace/trail.ts';
import type { Cause, Explained } from '../trace/protocol.ts';
import type { WhatIf } from '../trace/protocol.ts';
import type { Words } from '../words/words.ts';
import type { Speech } from '../words/speech.ts';
import type { Address, Preset, Selection, Speed, Tab, Theme, View } from './address.ts';
import type { Asked, Mistake, Query, Reply, RunRequest, Source } from '../trace/protocol.ts';

/**
 * `actions`: Kill and Write at the chosen server. `plain`: no epoch or zxid is named. `traffic`: all messages and timers are drawn.
 * `discovery`: steps until a quorum has promised an epoch. `promises`: a step for each later promise too, and the promised epoch beside each server. `search`: Find a failure.
 * `kill`: Kill, and no other action. `brief`: an election is one step. `live`: it plays by itself, and a log is a row of bars. `clocks`: sliders for the timeouts.
 */
export type Layers = ReadonlySet<
  | LayerName
  | 'actions'
  | 'plain'
  | 'traffic'
  | 'discovery'
  | 'promises'
  | 'search'
  | 'kill'
  | 'brief'
  | 'live'
  | 'clocks'
>;

/** What can be done to the ensemble in the picture itself. */
export type HandAction =
  | { readonly kind: 'kill' | 'start' | 'write'; readonly server: ProcessId }
  | { readonly kind: 'cut'; readonly side: readonly ProcessId[] }
  | { readonly kind: 'heal' };

export type Screen =
  | 'start'
  | 'run'
  | 'tables'
  | 'present'
  | 'embed'
  | 'compare'
  | 'election'
  | 'learn'
  | 'bugs'
  | 'logs'
  | 'homework';

export type Direction = 'forwards' | 'backwards';

/** A run, and the row of it that is shown. The window of that row is here, so everything about it can be read at once. */
export interface Shown {
  readonly replay: Replay;
  readonly i: number;
  readonly row: TraceRow;
  /** After the row. */
  readonly state: ClusterState;
}

export interface Lab {
  /** Null until the first run has come. */
  readonly replay: ReadonlySignal<Replay | null>;
  /** Null until the first run has come. Changes with the row and not with the time between two rows. */
  readonly shown: ReadonlySignal<Shown | null>;
  /** Virtual time, which flows on between two rows while it plays. Only what moves between rows should read it. */
  readonly us: ReadonlySignal<number>;
  /** Grows when a window of the trace has come: for panels that show rows far from the cursor. */
  readonly arrivals: ReadonlySignal<number>;
  readonly explained: ReadonlySignal<Explained | null>;
  /** What would have changed who was established first: 'asked' while it is computed; null: not requested. */
  readonly whatIf: ReadonlySignal<WhatIf | 'asked' | null>;
  readonly motions: ReadonlySignal<readonly Motion[]>;
  /** The rows at which Next rests: the end of each motion, or of each cause of a failure. */
  readonly steps: ReadonlySignal<readonly number[]>;
  readonly isFailure: ReadonlySignal<boolean>;
  /** Of a failure. Null until they are known. */
  readonly causes: ReadonlySignal<readonly Cause[] | null>;
  readonly showsEachStep: Signal<boolean>;
  /** A failure has buttons for faults only if the reader asks for them, or has changed the run. */
  readonly asksForTools: Signal<boolean>;
  /** The length of the caption, which writes it. */
  readonly wordsShown: Signal<number>;
  /** The one that plays, or that has led to the cursor. Null at both ends of the run, and while all traffic is shown. */
  readonly motion: ReadonlySignal<Motion | null>;
  /** How far its messages have come, from 0 to 1. */
  readonly flown: ReadonlySignal<number>;
  readonly playing: ReadonlySignal<'forwards' | null>;
  /** In class: what Next does after the last step of a figure, and Back before the first. */
  readonly leaveFigure: Signal<Staging['leave'] | null>;
  readonly speed: ReadonlySignal<Speed>;
  readonly selection: ReadonlySignal<Selection>;
  readonly language: ReadonlySignal<Language>;
  /** The page's own words, in the language that has been loaded. */
  readonly words: ReadonlySignal<Words>;
  /** Turns lines and other messages of a run into sentences. */
  readonly speech: ReadonlySignal<Speech>;
  /** Loads the words of panels. */
  readonly wantPanelWords: () => void;
  readonly theme: ReadonlySignal<Theme | null>;
  /** The link of the roles that logs show; empty without one. */
  readonly logs: ReadonlySignal<string>;
  readonly view: ReadonlySignal<View>;
  readonly homework: ReadonlySignal<HandIn | undefined>;
  /** The address has chosen the layers. */
  readonly isFigure: ReadonlySignal<boolean>;
  /** The steps begin after it. */
  readonly firstRow: ReadonlySignal<number>;
  readonly preset: ReadonlySignal<Preset>;
  readonly screen: ReadonlySignal<Screen>;
  readonly layers: ReadonlySignal<Layers>;
  /** What the lesson chooses for the picture; null: the story chooses. */
  readonly staging: Signal<Staging | null>;
  /** Where the two runs of a comparison part. */
  readonly partingUs: Signal<number | null>;
  readonly tab: ReadonlySignal<Tab>;
  /** The lesson that is taken, and its step. What has not happened yet is hidden then. */
  readonly lesson: ReadonlySignal<string | null>;
  /** The second run of a comparison; null: one run is shown. */
  readonly beside: ReadonlySignal<string | null>;
  /** What is run, whether or not it has come. */
  readonly request: ReadonlySignal<RunRequest>;
  /** The address of what is shown, whole: to be given away. */
  readonly link: ReadonlySignal<string>;
  /** Its branches, and which of them is shown. */
  readonly plan: ReadonlySignal<Plan>;
  readonly canUndo: ReadonlySignal<boolean>;
  readonly canRedo: ReadonlySignal<boolean>;
  /** The story or failure from a link or a file that was run last: it can be chosen again after another. */
  readonly linked: ReadonlySignal<Linked | null>;
  /** The link that was opened says of another run than the one that came; null: it does not. */
  readonly drift: ReadonlySignal<Drift | null>;
  /** What was typed into the form, if it is wrong. */
  readonly refusal: ReadonlySignal<Refused | null>;
  /** From 0 to 1 while a run is computed; null: none is. */
  readonly progress: ReadonlySignal<number | null>;
  /** Why something that was asked for is not shown. */
  readonly notice: Signal<string | null>;
  readonly act: Act;
}

/** The props of a component that reads the lab. */
export interface OfLab {
  readonly lab: Lab;
}

/** The props of a component that shows a row of a run. */
export interface OfShown extends OfLab {
  readonly shown: Shown;
}

export interface Staging {
  readonly layers: readonly LayerName[];
  /** Null between two stops. */
  readonly headline: string | null;
  /** Ascending. Playing rests at each, and the run is not shown before the first or after the last. */
  readonly stops: readonly number[];
  /** A step beyond the first or the last stop. */
  readonly leave: (direction: Direction) => void;
}

export interface Refused {
  readonly mistake: Mistake;
  readonly request: RunRequest;
}

export interface Linked {
  readonly source: Source;
  /** Of its story, if it has one; else the name of what broke, or of the story. */
  readonly title: TellingMessage | LocalText;
}

export interface Act {
  /** Brings the cursor to a row, at once or when its window has come. */
  goTo(row: number): void;
  move(move: Move): void;
  /** Does it after the row at the cursor, and plays on to what comes of it. */
  byHand(action: HandAction): void;
  setTraffic(isShown: boolean): void;
  /** Leaves what is shown for one of the ways on, or for the first screen. */
  open(view: Exclude<View, 'run'>): void;
  /** Shows the same run in another way. */
  setView(view: View): void;
  /** Opens or closes the tables, and remembers that. */
  setTables(choice: 'open' | 'closed'): void;
  select(selection: Selection): void;
  setSpeed(speed: Speed): void;
  setLanguage(language: Language): void;
  setTheme(theme: Theme | null): void;
  setPreset(preset: Preset): void;
  openTab(tab: Tab): void;
  setHomework(homework: HandIn): void;
  /** Takes back the faults and writes in an embedded figure. Its sliders and numbers stay. */
  startAgain(): void;
  setLesson(lesson: string | null): void;
  /** Shows a second run beside this one. */
  compare(beside: string | null): void;
  /** Runs something else. By default it opens on its point: its question, its failure, or else its end. With `from`, a figure stays one; a file that the reader has opened ends it. */
  ask(
    request: RunRequest & Pick<Address, 'from'> & { readonly isOpened?: true },
    initialRow?: number | ((run: Replay) => number),
  ): void;
  /** The run that was asked for last, once it is shown. Null: it was refused, or another was asked for first. */
  outcome(): Promise<Replay | null>;
  /** Makes several changes one entry of the history of the browser: a new one by default. */
  together(changes: () => void, entry?: 'push' | 'replace'): void;
  /** Runs the story with other settings, as the workbench has them; it shows what is wrong with them. Edits of one `field` in a row are one action. */
  vary(changes: Pick<RunRequest, 'seed' | 'settings'>, field?: string): void;
  /**
   * One more intervention, as `writeIntervention` writes it. The end of the run continues with it, as does what was done last in a branch; anywhere else in
   * the past it makes a branch. The cursor goes to what was done; where that holds a message, the one that row `held` has sent, it stays with that.
   */
  intervene(intervention: string, options?: { readonly held: number }): void;
  /**
   * An intervention without its moment (`kill 3`), directly after the event at the cursor. The changed run plays on; with all traffic, only if it was playing or `plays`.
   *
   * @returns Its `outcome`.
   */
  interveneHere(words: string, options?: { readonly plays: boolean }): Promise<Replay | null>;
  /** How many events of that instant have happened, for the moment of an intervention that comes after an event of this run. */
  behind(instant: Instant): Promise<number>;
  undo(): void;
  redo(): void;
  showBranch(place: number): void;
  renameBranch(place: number, name: string): void;
  removeBranch(place: number): void;
  /** Takes one intervention out of the shown branch. */
  removeIntervention(place: number): void;
  /** The link is from now on about the run that is shown. */
  forgetFingerprint(): void;
  /** It stays what it was. */
  keepFingerprint(): void;
  /** Asks the worker. */
  query<Kind extends Query>(kind: Kind, asked: Asked<Kind>): Promise<Reply<Kind>>;
  /** Asks what would have changed who was established first. */
  askWhatIf(winner: ProcessId): void;
  /** Asks for the window of a row, for panels that show rows far from the cursor. */
  fetch(row: number): void;
}

export type Move =
  | 'toStart'
  | 'toEnd'
  | 'stepBack'
  | 'stepForward'
  | 'previousKey'
  | 'nextKey'
  | 'previousOfServer'
  | 'nextOfServer'
  | 'alongMessage'
  | 'play';
