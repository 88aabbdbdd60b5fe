/**
 * The one record of what was checked, and of each failure. All reports are written from it.
 *
 * A command:
 *
 * ```ts
 * const reports = new Reports(options, inputs, context); // reports.ts; declare the options with `reportOptions`
 * const checked = judged({ subject, shown, folder }, { account, failures, summary, command }, context);
 * print(recordLines(checked, { columns, paint }, context)); // text.ts
 * const report = { command: 'fuzz', checked: [checked] };
 * reports.write(report); // JUnit, SARIF, Markdown, GitHub
 * reports.printJson(report, ownFields); // with --json; adds `ok`, `verdict` and `checked`
 * return exitCodeOf(accountOfAll(report.checked));
 * ```
 *
 * A test: `if (verdictOf(checked.account) !== 'passed') throw new Error(recordText(checked, context))`.
 * A search gets its evidence from `cli/search/runSearch.ts`.
 * All texts in a record are in the language of the command, and not yet escaped.
 */
import type { Step } from '../../../search/argument/step.ts';
import type { Inquiry } from '../../../search/damage/inquiry.ts';
import { type HarmName, harmNames } from '../../../scenarios/run/harm/harm.ts';
import type { KnownBug } from '../../../scenarios/run/runResult.ts';
import type { LocalText } from '../../../scenarios/text/language.ts';
import type { Path, Position } from '../../../scenarios/text/mistakes/scenarioError.ts';
import type { Explanation } from '../../../search/explain/explain.ts';
import {
  type Account,
  badIn,
  type EntryKind,
  missedIn,
  type Remark,
  type Verdict,
  verdictOf,
} from '../../../scenarios/run/account/account.ts';
import { withReported } from '../../../scenarios/run/account/knownBugRuns.ts';
import type { KnownBugSeen } from '../../../scenarios/run/account/knownBugSeen.ts';
import { warningTexts } from '../../../scenarios/run/account/remarkText.ts';
import { remarkText } from '../../../api/message.ts';
import type { About } from '../../terminal/about.ts';
import type { Context } from '../../terminal/context.ts';
import { type CliMessage, tell } from '../../terminal/language/message.ts';
import { shellWords } from '../../terminal/oneLine.ts';
import type { Block } from '../../terminal/table.ts';
import { recordMessage } from './texts.ts';
import type { GuaranteeTable } from '../../../search/guarantees/table.ts';
import type { HarmAnswer } from '../../../search/answers/answers.ts';

export type { About, Subject } from '../../terminal/about.ts';

export interface Note {
  /** One line that can stand alone. */
  readonly sentence: string;
  /** If it is not in the file that was checked, but in one that it imports. */
  readonly file?: string;
  readonly position?: Position | null;
}

/** About one entry of the account. */
export interface NamedNote extends Note {
  /** `guarantee`: the history of the clients violates one. */
  readonly kind: EntryKind | 'guarantee';
  /** That of the entry: the same in each run and each language. */
  readonly name: string;
}

/** `repeat`: the run as it was found. `shortest`: with only the faults that it needs. */
export const WAYS = ['repeat', 'shortest', 'replay', 'shrink', 'explain', 'view'] as const;

export interface Cause {
  readonly atUs: number;
  readonly text: string;
  /** `bug`: the step at which the bug acts. `note`: about the step before it. By default, `step`. */
  readonly role?: (typeof CAUSE_ROLES)[number];
}

export const CAUSE_ROLES = ['step', 'bug', 'note', 'loop', 'violation', 'harm'] as const;

export interface ArgumentStep extends Pick<Step, 'fails' | 'servers'> {
  /** Its statement, and then the origins of its values. */
  readonly texts: readonly Required<LocalText>[];
  /** What a false step puts at risk. */
  readonly stake?: Required<LocalText>;
}

/** What playing the story of a failure again has shown. `inquiry.ts` makes it. */
export interface InquiryRecord extends Pick<Inquiry, 'harms' | 'mistake' | 'needs'> {
  /** The violation with its values; null: a claim of the user has failed. */
  readonly damage: Required<LocalText> | null;
  /** The lines of a file that fails in the same way; null: it would be too long. */
  readonly story: readonly string[] | null;
  /** Absent if no harm to data has a false step. */
  readonly argument?: readonly ArgumentStep[];
  readonly goesAwayWithout?: Inquiry['goesAwayWithout'];
  readonly faults?: Inquiry['faults'];
  readonly budgetRanOut?: true;
  readonly real?: NonNullable<Inquiry['real']>;
  readonly procedure?: Required<LocalText>;
  /** A change with which the story was played, and did no such harm. Only where no bug is behind it. */
  readonly remedy?: Required<LocalText>;
  /** How many continuations of the run were tried for a harm. */
  readonly continuations?: number;
  readonly sought?: HarmName;
}

/** JSON documents have milliseconds: `atUs` becomes `atMs`. */
export type InMs<Fields> = {
  [Key in keyof Fields as Key extends `${infer Name}Us` ? `${Name}Ms` : Key]: Fields[Key];
};
type Answer<Topic> = Omit<Extract<HarmAnswer, { readonly about: Topic }>, 'about'>;
type Said<Fields> = InMs<Fields> & { readonly text: string };
type Window = Answer<'window'>['window'];
type Nested = { event: InMs<Window['event']> } & {
  [Key in 'gaps' | 'ownSteps']: readonly InMs<Window[Key][number]>[];
};

/** The field `report.answers` of JSON documents. An answer is absent if it was not asked for, or if the command was interrupted. */
export interface Answers {
  readonly faults?: Said<
    Answer<'faults'> & { windows: readonly Said<Omit<Window, keyof Nested> & Nested>[] }
  >;
  readonly healing?: Said<
    { needsLaterSteps: boolean } & (NonNullable<Answer<'healing'>['after']> | { heals: null })
  >;
  readonly procedure?: Said<
    Omit<Answer<'procedure'>, 'withoutIt' | 'isOfItsVoters'> & { beyond: Said<Answer<'beyond'>> | null }
  >;
  readonly precaution?: Said<Omit<Answer<'precaution'>, 'search'>>;
}

/** What replays and searches of changed stories add to the rows of a report. */
export interface Replays {
  readonly blame: readonly string[];
  readonly faults: readonly string[];
  readonly heals: readonly string[];
  /** `command`: the search that tests it. */
  readonly precaution?: { readonly text: string; readonly helps: boolean; readonly command: string | null };
}

export interface FailureRecord extends NamedNote {
  /** The table of guarantees names its cause, so a terminal prints no report of it. */
  readonly isInTable?: boolean;
  readonly answers?: Answers;
  readonly replays?: Replays;
  /** What the diagnosis of its story advises. `repairs`: for servers that are already in trouble. */
  readonly advice?: Readonly<Record<'remedies' | 'price' | 'repairs', readonly string[]>> & {
    readonly command: string | null;
    /** The remedy is another release, so it stands for the release that has the fix. */
    readonly isUpgrade?: boolean;
  };
  /** What else the search knows about the bug behind it. */
  readonly blameNotes?: readonly string[];
  /** The faults that lead to it. */
  readonly faults?: readonly string[];
  readonly inquiry?: InquiryRecord;
  readonly outage?: Inquiry['outage'];
  /** Other properties that its run violates. They have records of their own, which a terminal leaves out. */
  readonly alsoViolated?: readonly string[];
  /** If a built-in property has failed: what the claims of the user make of the whole run. */
  readonly claims?: 'held' | 'violated' | 'unknown' | undefined;
  /** The case of the story that has failed. */
  readonly label?: LocalText | undefined;
  /** Under which faults it fails. */
  readonly condition?: string | null;
  /** The parts of its story without which a claim or an expectation holds, for a file of results. */
  readonly neededParts?: Required<LocalText>;
  /** The first run of a search that failed like this, its seed, and how many runs did. */
  readonly run?: number;
  readonly seed?: string;
  readonly runs?: number;
  /** Virtual time; in the short story, if there is one. */
  readonly atUs?: number;
  /** What else a reader needs, as rows of a table: its program, how far it was shrunk. */
  readonly facts?: readonly Block[];
  /** Of the short story, as a file or `--do` has them. */
  readonly steps?: readonly string[];
  /** A file of results keeps only its lines, as text. */
  readonly explanation?: Explanation | { readonly causes: readonly Cause[] } | null;
  /** What the servers held at the violation, a line for each. */
  readonly values?: readonly string[];
  readonly knownBug?: KnownBug | null;
  /** In a search: the known bugs behind it, and those that were accepted already. */
  readonly toAccept?: {
    /** The story fails as it is written. */
    readonly needsNoFault?: boolean;
    readonly bugs: readonly string[];
    readonly before: readonly string[];
    /** Behind all failing runs that were looked at. */
    readonly all?: readonly string[];
  };
  /** Path of the capsule or the recording. */
  readonly saved?: string | null;
  /** Path of the file with what a command printed. */
  readonly output?: string | null;
  /** As they are typed. */
  readonly commands?: { readonly [Way in (typeof WAYS)[number]]?: string | null };
  /** Of any length: the writers leave out one that is too long. */
  readonly link?: string | null;
}

/** It has run. Only `judged` makes one, so that the lists agree with the account. */
export interface Judged extends About {
  readonly kind: 'judged';
  readonly account: Account;
  readonly failures: readonly FailureRecord[];
  readonly missed: readonly NamedNote[];
  readonly warnings: readonly Note[];
  /** Of a search of a story or a `zoo.cfg`. Merged results have one for each such search. */
  readonly tables?: readonly GuaranteeTable[];
  /** What was done, in one line. */
  readonly summary: string;
  /** What was simulated, if that has zablab's fixes: "ZooKeeper 3.10.0 with zablab's fixes". */
  readonly withFixes?: string | undefined;
  /** Seeds and digests, from which the runs can be identified. */
  readonly details: string;
  /** Virtual time. */
  readonly endedAtUs: number;
  /** The words after `zablab` that repeat it. */
  readonly command: readonly string[];
}

interface Stopped extends About {
  /** The words after `zablab`, if it has stopped the whole command. */
  readonly typed?: readonly string[];
}

/** The file cannot be read, or is not what its name says. */
interface Wrong extends Stopped {
  readonly kind: 'wrong';
  /** One line, with file, line and column. */
  readonly error: string;
  readonly position: Position | null;
}

/** An internal error. */
interface Fault extends Stopped {
  readonly kind: 'fault';
  readonly error: unknown;
}

interface Skipped extends About {
  readonly kind: 'skipped';
  readonly why: string;
}

export type Checked = Judged | Wrong | Fault | Skipped;

/** All that one command has checked. */
export interface Report {
  /** Its name: `check`. */
  readonly command: string;
  readonly checked: readonly Checked[];
  /** By default, the summaries of what was checked. */
  readonly summary?: string;
  /** Paragraphs at the end of the Markdown summary. */
  readonly notes?: readonly string[];
}

export interface Evidence
  extends Pick<Judged, 'account' | 'summary' | 'command'>,
    Partial<Pick<Judged, 'failures' | 'warnings' | 'details' | 'endedAtUs' | 'withFixes'>> {
  /** Finds the place in the file of an entry that has a path. */
  readonly positionOf?: (path: Path) => Position | null;
  /** That file, if it is not the one that was checked. */
  readonly storyFile?: string;
  /** For entries of several files and commands. */
  readonly originOf?: (remark: Remark) => Pick<FailureRecord, 'file' | 'position' | 'commands'>;
}

/** @returns The known bugs that a report blames, with its gravest harm. */
function knownBugsOf(
  { inquiry, run, commands }: FailureRecord,
  repeat: string | null,
): readonly KnownBugSeen[] {
  const { known, alone } = inquiry?.mistake ?? {};
  const [harm = null] = (alone ?? inquiry?.harms?.map(({ name }) => name) ?? []).toSorted(
    (a, b) => harmNames.indexOf(a) - harmNames.indexOf(b),
  );
  return (known?.names ?? []).map((bug) => ({
    bug,
    harm,
    properties: [],
    run: run ?? null,
    command: commands?.repeat ?? repeat,
  }));
}

/** Each failure becomes a bad entry of the account, and each bad entry that no failure describes becomes a failure. */
export function judged(about: About, evidence: Evidence, { language }: Pick<Context, 'language'>): Judged {
  const { failures = [], warnings = [], summary, details = summary, endedAtUs = 0, command } = evidence;
  const noteOf = (remark: Remark): FailureRecord => ({
    kind: remark.kind,
    name: remark.name,
    sentence: remarkText(remark, language),
    position: remark.path === undefined ? null : (evidence.positionOf?.(remark.path) ?? null),
    ...(remark.path !== undefined && evidence.storyFile !== undefined && { file: evidence.storyFile }),
    ...(remark.atUs !== undefined && { atUs: remark.atUs }),
    ...evidence.originOf?.(remark),
  });
  const bad = badIn(evidence.account);
  const added = failures.filter((failure) => !bad.some((entry) => describes(failure, entry))).map(entryOf);
  const others = bad.filter((entry) => !failures.some((one) => describes(one, entry))).map(noteOf);
  const repeat = command.length === 0 ? null : shellWords(['zablab', ...command]);
  const reported = failures.flatMap((one) => knownBugsOf(one, repeat));
  const account = [...withReported(evidence.account, reported), ...added];
  return {
    ...about,
    kind: 'judged',
    account,
    failures: [...failures, ...others].map((one) => ({ ...one, commands: { repeat, ...one.commands } })),
    missed: missedIn(account).map(noteOf),
    warnings: [
      ...warnings,
      ...warningTexts(account, language).map((text) => ({ sentence: `${about.shown}: ${text}` })),
    ],
    summary,
    details,
    endedAtUs,
    command,
    ...(evidence.withFixes !== undefined && { withFixes: evidence.withFixes }),
  };
}

const entryKindOf = ({ kind }: NamedNote): EntryKind => (kind === 'guarantee' ? 'program' : kind);

/** A program is one entry, however many ways to fail it has. It also fails with the sentence of another bad entry. */
const describes = (failure: NamedNote, { label: _label, ...entry }: Remark): boolean =>
  failure.name === entry.name ||
  failure.name === remarkText(entry, 'en') ||
  (entry.kind === 'program' && entryKindOf(failure) === 'program');

const entryOf = (failure: NamedNote): Remark => ({
  kind: entryKindOf(failure),
  name: failure.name,
  outcome: 'bad',
  text: { en: failure.sentence, 'zh-CN': failure.sentence },
});

export const localText = (message: CliMessage): LocalText => ({
  en: tell(message, 'en'),
  'zh-CN': tell(message, 'zh-CN'),
});

/** @returns An entry that a command adds to an account, about the run or the search as a whole. */
export const runRemark = (outcome: Remark['outcome'], name: string, message: CliMessage): Remark => ({
  kind: 'run',
  name,
  outcome,
  text: localText(message),
});

/** For the account of a command that was interrupted. */
export const INTERRUPTED = runRemark('missed', 'interrupted', recordMessage('record.interrupted'));

/** What was judged in one of them is no evidence for another. A file that could not run has been missed. */
export const accountOfAll = (all: readonly Checked[]): Account =>
  all.flatMap((one): Account => {
    if (one.kind === 'judged') return [...one.account, ...missedIn(one.account)];
    const text = { en: one.shown, 'zh-CN': one.shown };
    return one.kind === 'skipped' ? [] : [{ kind: 'run', name: one.shown, outcome: 'missed', text }];
  });

export type Status = Verdict | Exclude<Checked['kind'], 'judged'>;

export const statusOf = (one: Checked): Status => (one.kind === 'judged' ? verdictOf(one.account) : one.kind);

export const countOf = (all: readonly Checked[], ...statuses: readonly Status[]): number =>
  all.filter((one) => statuses.includes(statusOf(one))).length;

export const isRed = (one: Checked): boolean => countOf([one], 'passed', 'skipped') === 0;

/** A built-in story that has passed is only counted, so that the user's files stand out. */
export const isRoutine = (one: Checked): boolean =>
  one.folder === null && one.subject === 'story' && statusOf(one) === 'passed';

/** @returns The words after `zablab` that repeat it, or that continue after an internal error. */
export function commandOf(one: Checked): readonly string[] {
  const { subject, shown, changes = [] } = one;
  if (one.kind === 'judged') return one.command;
  if (one.kind !== 'skipped' && one.typed !== undefined) return one.typed;
  return subject === 'search'
    ? ['fuzz', ...changes]
    : [subject === 'capsule' ? 'replay' : 'run', shown, ...changes];
}
