/** The format of a file of results: lines of JSON that are only appended, so that files can be concatenated. */
import { withCurrentNames } from '../../scenarios/story/oldNames.ts';
import type { Damage } from '../../search/damage/damage.ts';
import { type BugBehind, damageInEnglish } from '../../search/damage/damageWords.ts';
import { approximations, obstacles } from '../../search/damage/realWords.ts';
import type { Account, Entry, Remark } from '../../scenarios/run/account/account.ts';
import type { Path, Position } from '../../scenarios/text/mistakes/scenarioError.ts';
import { say } from '../../api/message.ts';
import { english } from '../../api/sentences.ts';
import { harmNames } from '../../scenarios/run/harm/harm.ts';
import * as is from '../../scenarios/story/shape/typed.ts';
import { type Language, languages } from '../../scenarios/text/language.ts';
import type { ReleaseAndBugs } from '../../scenarios/story/resolve/releaseAndBugs.ts';
import { bugModes } from '../../model/index.ts';
import { safetySteps } from '../../model/safetySteps.ts';
import { isAddress } from '../files/link.ts';
import { type Cause, CAUSE_ROLES, type InquiryRecord, type Note } from '../output/report/record.ts';
import { InputError } from '../terminal/errors.ts';
import type { TimedChunk } from './campaign.ts';
import type { Plan } from './fuzzOptions.ts';
import { messageShapes } from './generated/messageShapes.ts';
import { byCounter } from '../../search/tally.ts';
import type { Breach, TableSubject } from '../../search/guarantees/table.ts';
import { BREACH, COUNTEREXAMPLE, TABLE_SUBJECT, TRIED } from './tableShapes.ts';
import { withFactsOfName } from './oldEntries.ts';
import { asText, streamDecoder } from '../../scenarios/story/syntax/decode.ts';

/** Format 1 has no `results`, `build` or `plan`. */
export const RESULTS_VERSION = 2;

/** Results up to 0.6.0 have no release and no bugs. */
export interface CampaignLine extends Partial<ReleaseAndBugs> {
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
  /** Only of a search that has a table of guarantees. */
  readonly table?: TableSubject;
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
  readonly label?: Remark['label'];
  /** Its entries in the table of guarantees. */
  readonly breaches?: readonly Breach[];
  readonly isInTable?: boolean;
  readonly place?: Place;
}

export interface StoredDamage extends Pick<Damage, 'headline' | 'evidence'> {
  readonly causes: readonly (Omit<Cause, 'text'> & { readonly text: Damage['headline'] })[];
  readonly bug: BugBehind | null;
  /** Results of 0.2.0 and earlier have none. */
  readonly inquiry?: InquiryRecord;
  readonly neededParts?: Damage['headline'];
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

/** `readResults` counts bytes, so that a search can find a line again. A user may have saved the file in another encoding. */
export function* inUtf8(chunks: Iterable<Buffer>): Generator<Buffer> {
  const decode = streamDecoder();
  for (const chunk of chunks) yield Buffer.from(decode(chunk));
}

/**
 * Reads a file of any size.
 *
 * @param path - For messages.
 * @param beginning - Of the wanted lines. The others are not parsed.
 * @throws InputError if a later release has written it.
 */
export function* readResults(chunks: Iterable<Buffer>, path: string, beginning = ''): Generator<PlacedLine> {
  let begun: Buffer[] = [];
  let [offset, length] = [0, 0];
  function* end(last: Buffer): Generator<PlacedLine> {
    const text =
      length > LINE_BYTES_MAX
        ? '?'
        : asText(begun.length === 0 ? last : Buffer.concat([...begun, last])).trim();
    if (text !== '' && text.startsWith(beginning)) yield { line: resultLineOf(text, path), offset };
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
    line = withCurrentNames(JSON.parse(text) as ResultLine);
    if (typeof line.campaign !== 'string') return null;
    if (line.type === 'campaign' && !is.fits(VERSIONED, line)) return null;
    if (line.type !== 'campaign' || (line.results ?? 1) <= RESULTS_VERSION)
      return isWhole(line) ? withFactsOfNames(line) : null;
  } catch {
    return null;
  }
  throw new InputError({
    id: 'wrong.laterFormat',
    params: { path, found: Number(line.results), known: RESULTS_VERSION },
  });
}

const withFactsOfNames = (line: ResultLine): ResultLine =>
  line.type === 'chunk' && line.account ? { ...line, account: line.account.map(withFactsOfName) } : line;

// The shapes name only the fields that are read.
const { count, text, inBothLanguages, object, listOf, orNull } = is;
const texts = listOf(text);
const counts = is.byKey(count);
const harm = is.word(...harmNames);
const position = object({ line: count, column: count });
const place = object({ file: text, position });
const [outcome, wait] = [
  is.word('seen', 'missed', 'bad'),
  object({ us: count, excusedUs: count, countedUs: count }),
];
const knownBug = object({ bug: text, harm: orNull(harm), properties: texts }, { run: orNull(count) });
const account = orNull(
  listOf(object({ kind: text, name: text, outcome }, { wait, bugs: texts, known: knownBug })),
);
const shard = object({ index: count, count: is.integer(0, 1_000) });

const VERSIONED = object({}, { results: count });
const CAMPAIGN = object(
  { zablab: text, options: texts },
  {
    build: text,
    plan: object({ from: count, shard }, { runs: orNull(count) }),
    objections: account,
    table: TABLE_SUBJECT,
    release: text,
    bugs: is.word(...bugModes),
  },
);

const overlaps = object(
  { index: count, splitBrain: is.word('none', 'seen', 'unknown'), longestUs: counts },
  { tickTime: count, variation: object({ tried: texts, seen: texts }, { events: count }) },
);
const drawn = object({ story: object({ steps: listOf(is.anything) }) });
const CHUNK = object(
  {
    from: count,
    runs: count,
    reached: counts,
    digests: texts,
    at: text,
    ms: is.number(),
    fault: orNull(object({ index: count, message: text })),
    failures: listOf(object({ index: count, failure: object({ property: text }) }, { drawn })),
    unrecoverable: listOf(object({ runs: count }, { first: count })),
  },
  {
    ...byCounter(() => count),
    slowestMs: is.number(),
    slowestRun: count,
    slowestTickTime: count,
    exercised: counts,
    guided: object({ runs: count, branches: count, loops: count }),
    levels: listOf(
      object(
        { faults: count, tried: count, harmed: count, planned: count },
        {
          stopped: count,
          worst: listOf(
            object({ kind: text, size: is.number(), servers: listOf(count), story: text, kept: count }),
          ),
        },
      ),
    ),
    account,
    places: orNull(is.byKey(place)),
    known: listOf(object({ file: text, line: count, text: inBothLanguages, runs: count })),
    warnings: listOf(object({ sentence: text }, { file: text, position: orNull(position) })),
    overlaps: listOf(overlaps),
    counterexamples: listOf(COUNTEREXAMPLE),
    tried: TRIED,
  },
);

const { roles, standings, sessions } = damageInEnglish;
const cell = object({ text, standing: is.keyOf(standings) }, { session: is.keyOf(sessions) });
const evidence = object({
  kind: is.word('logs', 'trees', 'values'),
  servers: listOf(object({ id: is.number(), role: is.keyOf(roles), epoch: orNull(is.number()) })),
  rows: listOf(object({ name: text, cells: listOf(cell) })),
});
const mistake = object(
  { known: orNull(object({ names: texts }, { fixedIn: orNull(text) })), switchedOn: texts },
  { ofRelease: texts, alone: listOf(harm), alsoNeeded: texts },
);
const inEachInquiry = {
  harms: orNull(listOf(object({ text: inBothLanguages }))),
  damage: orNull(inBothLanguages),
  mistake: orNull(mistake),
  needs: listOf(object({ name: text, value: text, usual: text })),
  story: orNull(texts),
};
/** A report reads all of an inquiry, so a field that has no shape here does not compile. */
const inSomeInquiries: Record<Exclude<keyof InquiryRecord, keyof typeof inEachInquiry>, is.Typed<unknown>> = {
  argument: listOf(
    object({
      fails: orNull(is.word(...safetySteps, 'safety', 'progress', 'clients', 'zookeeper')),
      servers: listOf(count),
      texts: listOf(inBothLanguages),
    }),
  ),
  goesAwayWithout: texts,
  faults: texts,
  procedure: inBothLanguages,
  remedy: inBothLanguages,
  sought: harm,
  budgetRanOut: is.boolean,
  continuations: count,
  real: object(
    { obstacles: listOf(is.keyOf(obstacles)), approximations: listOf(is.keyOf(approximations)) },
    { release: text },
  ),
};
const inquiry = object(inEachInquiry, inSomeInquiries);
const causes = listOf(
  object({ atUs: is.number(), text: inBothLanguages }, { role: is.word(...CAUSE_ROLES) }),
);
const bug = orNull(object({ names: texts, release: text }));
const FAILURE = object(
  { property: text, run: count, steps: texts, capsule: text, again: text, replay: text, link: orNull(text) },
  {
    damage: object(
      { headline: inBothLanguages, evidence, causes, bug },
      { inquiry, neededParts: inBothLanguages },
    ),
    place,
    label: inBothLanguages,
    breaches: listOf(BREACH),
    isInTable: is.boolean,
  },
);

/** @throws TypeError for some lines that are not. */
function isWhole(line: ResultLine): boolean {
  switch (line.type) {
    case 'campaign':
      return is.fits(CAMPAIGN, line) && (line.objections ?? []).every(hasSentence);
    case 'chunk':
      return (
        is.fits(CHUNK, line) &&
        Number.isFinite(Date.parse(line.at) - line.ms) &&
        (line.account ?? []).every(hasSentence) &&
        (line.unrecoverable ?? []).every(({ because }) => isMessage(because))
      );
    default:
      return (
        line.type === 'failure' && is.fits(FAILURE, line) && (line.link === null || isAddress(line.link))
      );
  }
}

const LOCAL_TEXT = object({ en: text }, { 'zh-CN': text });

function isMessage(message: Remark['text']): boolean {
  if (!('id' in message)) return is.fits(LOCAL_TEXT, message);
  if (!Object.hasOwn(english, message.id)) return false;
  const shape = messageShapes[message.id];
  if (shape !== undefined) return is.fits(shape, message.params);
  // Any other sentence takes no parameters, or is not expected here. It must at least not throw.
  for (const language of languages) say(message, language);
  return true;
}

const hasSentence = (entry: Entry): boolean =>
  entry.outcome === 'seen' ||
  (isMessage(entry.text) && [entry.because, entry.label].every((one) => one === undefined || isMessage(one)));
