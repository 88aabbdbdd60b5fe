/** Reads the file of `--accept`. */
import { operations } from '../../../model/client/faults/clientFault.ts';
import { type Path, ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { suggest } from '../../../scenarios/text/suggest.ts';
import {
  ACCEPTED_VERSION,
  type AcceptedEntry,
  LOSSES,
  type ResultKind,
  resultKinds,
} from '../../../search/exec/accepted.ts';
import { faultKinds, faultMeant, shownFault } from '../../../search/exec/sweep.ts';
import { formsIn, namesOf } from '../../../scenarios/story/intervention/frontEnds.ts';
import * as is from '../../../scenarios/story/shape/typed.ts';
import { plainValue } from '../../../scenarios/story/syntax/yaml/plainValue.ts';
import { placed, positionOf } from '../../../scenarios/story/syntax/yaml/position.ts';
import {
  asWrittenOrPasted,
  readYaml,
  type YamlDocument,
  type YamlFormat,
} from '../../../scenarios/story/syntax/yaml/readYaml.ts';
import { withHiddenNamed } from '../../../scenarios/text/hiddenCharacters.ts';
import { openFile, readWith } from '../../files/inputFile.ts';
import { InputError, StoryFileError } from '../../terminal/errors.ts';
import type { Io } from '../../terminal/io.ts';
import { type AcceptedMistake, acceptedMessage } from './execAcceptedTexts.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

const BYTES_MAX = 1_048_576;
/** A combination has at most four. */
const FAULTS_MAX = 8;

const ACCEPTED: YamlFormat = {
  // With this schema each value is a text, also `404` and `no`.
  options: { schema: 'failsafe', uniqueKeys: false },
  refusesWarnings: false,
  prose: ['reason'],
  hasData: true,
};

const FILE = is.exactly({ accepted: is.text }, { failures: is.anything });
const FAULTS = is.either(is.text, is.listOf(is.text, 1, FAULTS_MAX));
const ENTRY = is.exactly(
  { result: is.word(...resultKinds) },
  { test: is.text, message: is.text, after: is.text, faults: FAULTS, reason: is.text },
);

/** @throws InputError or StoryFileError about its first mistake, with the line. */
export function readAccepted(path: string, io: Io): readonly AcceptedEntry[] {
  const bytes = readWith(openFile(path, ['accepted'], io), (all) => all, BYTES_MAX);
  if (bytes.length > BYTES_MAX)
    throw new InputError({ id: 'wrong.tooLarge', params: { path, bytesMax: BYTES_MAX } });
  const text = asText(bytes);
  return asWrittenOrPasted(text, ACCEPTED, (format) => {
    let document: YamlDocument | null = null;
    try {
      document = readYaml(text, format);
      return entriesIn(document, path);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      throw refusalOf(document === null ? error : placed(document, error), path);
    }
  });
}

const refusal = (path: string, line: number | undefined, mistake: AcceptedMistake): InputError =>
  new InputError(acceptedMessage('accepted.mistake', { path, line: line ?? 1, mistake }));

/** Two of the usual sentences would call the file a story. */
function refusalOf(error: ScenarioError, path: string): Error {
  const { id, params } = error.problem;
  const line = error.position?.line;
  if (id === 'error.notYaml') return refusal(path, line, { is: 'notYaml', reason: params.reason });
  if (id !== 'error.tooManyValues') return new StoryFileError(path, error);
  return refusal(path, line, { is: 'tooManyValues', max: params.valuesMax });
}

function entriesIn(document: YamlDocument, path: string): readonly AcceptedEntry[] {
  const lineOf = (...at: Path): number => positionOf(document, { path: at, within: null })?.line ?? 1;
  const file = plainValue(document);
  if (!is.fits(is.object({ accepted: is.text }), file) || !/^[1-9]\d*$/.test(file.accepted))
    throw refusal(path, lineOf(), { is: 'noVersion' });
  const params = { path, found: Number(file.accepted), known: ACCEPTED_VERSION };
  if (params.found > params.known) throw new InputError({ id: 'wrong.laterFormat', params });
  const { failures = '' } = is.checked(FILE, file);
  return (failures === '' ? [] : is.checked(is.listOf(ENTRY), failures, ['failures'])).map((entry, index) => {
    const at = ['failures', index];
    const refuse = (key: string, mistake: AcceptedMistake | null): void => {
      if (mistake !== null) throw refusal(path, lineOf(...at, key), mistake);
    };
    const { result, test = null, message, after, reason } = entry;
    const faults = [entry.faults ?? []].flat();
    if (result !== 'hang') is.checked(is.object({ message: is.text }), entry, at);
    else if (message !== undefined) refuse('message', { is: 'hangMessage' });
    // Nothing else tells one hang from another.
    else if (faults.length === 0) is.checked(is.object({ after: is.text }), entry, at);
    if (after !== undefined) refuse('after', mistakeInCause(after, result));
    for (const fault of faults) refuse('faults', mistakeInFault(fault));
    return {
      result,
      test,
      message: message ?? '',
      ...(after !== undefined && { after: faultMeant(after) }),
      faults: faults.map(faultMeant),
      reason: reason || null,
      line: lineOf(...at),
    };
  });
}

/** A fault is `KIND at OPERATION PATH`, or a step as `--do` has it, which may begin with its time. */
function mistakeInFault(fault: string): AcceptedMistake | null {
  const [kind = '', second, operation = '*'] = fault.split(' ');
  const isAmong = (word: string, known: readonly string[]): boolean =>
    known.some((one) => (word.includes('*') ? one.startsWith(word.split('*')[0] ?? '') : one === word));
  const isStep = second !== 'at' && (/^\d/.test(kind) || isAmong(kind, namesOf(formsIn('do'))));
  if (!isStep && !isAmong(faultMeant(kind), faultKinds))
    return unknown('fault', kind, faultKinds.map(shownFault));
  return second !== 'at' || isAmong(operation, operations)
    ? null
    : unknown('operation', operation, operations);
}

function mistakeInCause(cause: string, result: ResultKind): AcceptedMistake | null {
  if (result === 'hang' && cause.includes(' ')) return mistakeInFault(cause);
  const known: readonly string[] = [...LOSSES, ...(result === 'hang' ? ['lostLeader', ...operations] : [])];
  return known.includes(faultMeant(cause)) ? null : unknown('cause', cause, known.map(shownFault));
}

const unknown = (
  what: Extract<AcceptedMistake, { is: 'unknown' }>['what'],
  word: string,
  known: readonly string[],
): AcceptedMistake => ({
  is: 'unknown',
  what,
  word: withHiddenNamed(word.slice(0, 60)),
  suggestion: suggest(word, known),
  known,
});
