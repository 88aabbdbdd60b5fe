/** The format of a file of results: lines of JSON that are only appended, so that files can be concatenated. */
import type { Damage } from '../../search/damage/damage.ts';
import { type BugBehind, bugText, evidenceView } from '../../search/damage/damageView.ts';
import {
  type Account,
  type Entry,
  type Language,
  languages,
  type Path,
  type Position,
  remarkText,
  say,
} from '../../api/index.ts';
import type { RunOverlaps } from '../../search/overlap/tally.ts';
import { harmNames } from '../../scenarios/run/harm/harm.ts';
import { isAddress } from '../files/link.ts';
import { mistakeTexts } from '../output/report/inquiry.ts';
import { type Cause, CAUSE_ROLES, type InquiryRecord, type Note } from '../output/report/record.ts';
import { contextOf } from '../terminal/context.ts';
import { InputError } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import type { TimedChunk } from './campaign.ts';
import type { Plan } from './fuzzOptions.ts';

/** Format 1 has no `results`, `build` or `plan`. */
export const RESULTS_VERSION = 2;

export interface CampaignLine {
  readonly type: 'campaign';
  /** Names the campaign in the other lines. */
  readonly campaign: string;
  /** The version of the format. */
  readonly results?: number;
  readonly zablab: string;
  /** The hash of the model. */
  readonly build?: string;
  /** The options that determine its runs. */
  readonly options: readonly string[];
  readonly plan?: Plan;
  /** What is wrong with its configuration, whatever the runs show. */
  readonly objections?: Account;
}

export interface ChunkLine extends TimedChunk {
  readonly type: 'chunk';
  readonly campaign: string;
  /** Where the entries of its account stand, by `placeKey`. The machine that makes the report may not have the file. */
  readonly places?: Readonly<Record<string, Place>>;
  /** Only of a command. */
  readonly known?: readonly KnownFailure[];
  readonly warnings?: readonly Note[];
}

export interface Place {
  readonly file: string;
  readonly position: Position;
}

export const placeKey = ({ kind, name }: Pick<Entry, 'kind' | 'name'>): string => `${kind} ${name}`;

/** An entry of the file of `--accept` that has occurred. */
export interface KnownFailure {
  readonly file: string;
  readonly line: number;
  readonly text: Readonly<Record<Language, string>>;
  readonly runs: number;
}

export interface FailureLine {
  readonly type: 'failure';
  readonly campaign: string;
  readonly property: string;
  readonly run: number;
  /** The shortest story, as text. */
  readonly steps: readonly string[];
  /** Empty, as `replay` is, if it could not be saved. */
  readonly capsule: string;
  /** Commands that run it again from its seed, and from its capsule. */
  readonly again: string;
  readonly replay: string;
  readonly link: string | null;
  /** Results of earlier releases have none. */
  readonly damage?: StoredDamage;
  readonly place?: Place;
}

export interface StoredDamage extends Pick<Damage, 'headline' | 'evidence'> {
  readonly causes: readonly (Omit<Cause, 'text'> & { readonly text: Damage['headline'] })[];
  readonly bug: BugBehind | null;
  /** Results of 0.2.0 and earlier have none. */
  readonly inquiry?: InquiryRecord;
}

export type ResultLine = CampaignLine | ChunkLine | FailureLine;

/** @param shown - The file of a note that names none. @returns The field of a failure line; none if the place is not known. */
export const placeField = (
  { file, position }: Omit<Note, 'sentence'>,
  shown: string | null,
): { readonly place?: Place } => {
  const own = file ?? shown;
  return own === null || !position ? {} : { place: { file: own, position } };
};

/** @returns The places of what is missed or bad in an account. */
export const placesOf = (
  account: Account,
  file: string | null,
  positionOf: (path: Path) => Position | null,
): Readonly<Record<string, Place>> =>
  Object.fromEntries(
    account.flatMap((entry) => {
      const position = entry.outcome === 'seen' || entry.path === undefined ? null : positionOf(entry.path);
      return file === null || position === null ? [] : [[placeKey(entry), { file, position }]];
    }),
  );

const NEWLINE = 10;
/** No line of results is this long. */
const LINE_BYTES_MAX = 16_777_216;

interface PlacedLine {
  /** Null: it is damaged or incomplete. */
  readonly line: ResultLine | null;
  /** Of its first byte. */
  readonly offset: number;
}

/** Reads a file of any size. @param path - For messages. @throws InputError if a later release has written it. */
export function* readResults(chunks: Iterable<Buffer>, path: string): Generator<PlacedLine> {
  let begun: Buffer[] = [];
  let [offset, length] = [0, 0];
  function* end(last: Buffer): Generator<PlacedLine> {
    const text =
      length > LINE_BYTES_MAX
        ? '?'
        : (begun.length === 0 ? last : Buffer.concat([...begun, last])).toString().trim();
    if (text !== '') yield { line: resultLineOf(text, path), offset };
    [offset, length, begun] = [offset + length + last.length + 1, 0, []];
  }
  for (const chunk of chunks) {
    let from = 0;
    for (let to = chunk.indexOf(NEWLINE); to >= 0; from = to + 1, to = chunk.indexOf(NEWLINE, from))
      yield* end(chunk.subarray(from, to));
    length += chunk.length - from;
    if (length <= LINE_BYTES_MAX) begun.push(chunk.subarray(from));
  }
  yield* end(Buffer.alloc(0));
}

function resultLineOf(text: string, path: string): ResultLine | null {
  let line: ResultLine;
  try {
    line = JSON.parse(text) as ResultLine;
    if (typeof line.campaign !== 'string') return null;
    if (line.type === 'campaign' && !isAbsentOr(line.results, isCount)) return null;
    if (line.type !== 'campaign' || (line.results ?? 1) <= RESULTS_VERSION)
      return isWhole(line) ? line : null;
  } catch {
    return null;
  }
  throw new InputError({
    id: 'wrong.laterFormat',
    params: { path, found: Number(line.results), known: RESULTS_VERSION },
  });
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;
const isText = (value: unknown): boolean => typeof value === 'string';
const isRecord = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const areCounts = (counts: object): boolean => isRecord(counts) && Object.values(counts).every(isCount);
const isAbsentOr = <Value>(value: Value | undefined, isRight: (value: Value) => boolean): boolean =>
  value === undefined || isRight(value);

/** A sentence whose value is missing or of another type has one of these words in its place. */
const hasNoGap = (text: unknown, source: unknown): boolean =>
  typeof text === 'string' &&
  (text.match(/NaN|undefined|Infinity|\[object /g) ?? []).every((word) =>
    JSON.stringify(source).includes(word),
  );

const canBeSaid = <Source>(source: Source, tell: (source: Source, language: Language) => unknown): boolean =>
  languages.every((language) => hasNoGap(tell(source, language), source));

const isEntry = (entry: Entry): boolean =>
  isText(entry.kind) &&
  isText(entry.name) &&
  (entry.outcome === 'seen' || (['missed', 'bad'].includes(entry.outcome) && canBeSaid(entry, remarkText)));

const isPlace = ({ file, position }: Place): boolean =>
  isText(file) && [position.line, position.column].every(isCount);

const isKnown = ({ file, line, text, runs }: KnownFailure): boolean =>
  [file, text.en, text['zh-CN']].every(isText) && [line, runs].every(isCount);

const isNote = ({ sentence, file = '', position = null }: Note): boolean =>
  isText(sentence) && isPlace({ file, position: position ?? { line: 1, column: 1 } });

const areOverlaps = ({ index, splitBrain, longestUs, variation }: RunOverlaps): boolean =>
  [index, variation?.events ?? 0].every(isCount) &&
  ['none', 'seen', 'unknown'].includes(splitBrain) &&
  areCounts(longestUs) &&
  (variation === undefined || [variation.tried, variation.seen].every((kinds) => kinds.every(isText)));

/** @throws TypeError for some lines that are not. */
function isWhole(line: ResultLine): boolean {
  switch (line.type) {
    case 'campaign': {
      const { options, zablab, build = '', plan } = line;
      const counts =
        plan === undefined ? [] : [plan.from, plan.runs ?? 0, plan.shard.index, plan.shard.count];
      return (
        options.every(isText) &&
        [zablab, build].every(isText) &&
        counts.every(isCount) &&
        (line.objections ?? []).every(isEntry) &&
        (plan?.shard.count ?? 1) <= 1_000
      );
    }
    case 'chunk':
      return (
        [line.from, line.runs, line.events, line.recoverable, line.cutShort].every(isCount) &&
        [line.faults, line.runsWithFaults, line.requests].every((count) => isAbsentOr(count, isCount)) &&
        [line.ms, line.slowestMs].every(Number.isFinite) &&
        (line.fault === null || (isCount(line.fault.index) && isText(line.fault.message))) &&
        isText(line.at) &&
        Number.isFinite(Date.parse(line.at) - line.ms) &&
        line.digests.every(isText) &&
        (line.account ?? []).every(isEntry) &&
        Object.values(line.places ?? {}).every(isPlace) &&
        (line.known ?? []).every(isKnown) &&
        (line.warnings ?? []).every(isNote) &&
        line.failures.every(({ drawn }) => drawn === undefined || Array.isArray(drawn.story.steps)) &&
        (line.overlaps ?? []).every(areOverlaps) &&
        areCounts(line.reached ?? []) &&
        isAbsentOr(line.guided, ({ runs, branches, loops }) => [runs, branches, loops].every(isCount)) &&
        areCounts(line.exercised ?? {}) &&
        line.failures.every(({ index, failure }) => isCount(index) && isText(failure.property)) &&
        (line.unrecoverable ?? []).every(
          ({ because, runs, first }) =>
            isCount(runs) && isAbsentOr(first, isCount) && canBeSaid(because, say),
        )
      );
    case 'failure':
      return (
        line.steps.every(isText) &&
        [line.property, line.capsule, line.again, line.replay].every(isText) &&
        (line.link === null || (isText(line.link) && isAddress(line.link))) &&
        textsOf(line.damage).every((text) => hasNoGap(text, line)) &&
        isCount(line.run) &&
        (line.place === undefined || isPlace(line.place))
      );
    default:
      return false;
  }
}

/** @returns All that a report prints of it. */
function textsOf(damage: StoredDamage | undefined): readonly unknown[] {
  if (damage === undefined) return [];
  const { headline, evidence, causes, bug, inquiry } = damage;
  return [
    ...causes.map(({ role = 'step' }) => CAUSE_ROLES.find((known) => known === role)),
    ...causes.map(({ atUs }) => Number.isFinite(atUs) && ''),
    ...(inquiry === undefined ? [] : [...textsOfInquiry(inquiry), ...mistakesIn(inquiry)]),
    ...[headline, ...causes.map(({ text }) => text)].flatMap((text) => [text.en, text['zh-CN']]),
    ...evidenceView<unknown[]>(evidence, 'en', (_, attributes, ...inside) => [
      ...Object.values(attributes),
      ...inside.flat(),
    ]),
    bug === null ? '' : bugText(bug, 'en'),
  ];
}

const NOWHERE = { isTTY: false, columns: 80, write: () => {} };
const SILENT: Io = { stdout: NOWHERE, stderr: NOWHERE, env: {}, directory: '.', onInterrupt: () => () => {} };

/** Only their sentences show whether this build knows its bugs and its release. */
const mistakesIn = (inquiry: InquiryRecord): readonly string[] =>
  languages.flatMap((language) => mistakeTexts({ inquiry, sentence: '' }, contextOf(SILENT, language)));

function textsOfInquiry({
  harms,
  damage,
  mistake,
  procedure,
  remedy,
  needs,
  story,
  release,
  sought = 'outage',
}: InquiryRecord): readonly unknown[] {
  return [
    ...[
      ...(harms === null ? [] : harms).map(({ text }) => text),
      ...(damage === null ? [] : [damage]),
      ...[procedure, remedy].filter((text) => text !== undefined),
    ].flatMap((text) => [text.en, text['zh-CN']]),
    ...(mistake === null
      ? []
      : [
          ...mistake.switchedOn,
          ...(mistake.alone ?? []).map((name) => harmNames.find((known) => known === name)),
          ...(mistake.known === null ? [] : [...mistake.known.names, mistake.known.fixedIn ?? '']),
        ]),
    ...needs.flatMap(({ name, value, usual }) => [name, value, usual]),
    ...(story === null ? [] : story.map((line) => line)),
    release ?? '',
    harmNames.find((known) => known === sought),
  ];
}
