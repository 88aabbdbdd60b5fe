/** Reads the file of `--accept`. */
import { operations } from '../../../model/client/faults/clientFault.ts';
import { ScenarioError, suggest } from '../../../api/index.ts';
import {
  ACCEPTED_VERSION,
  type AcceptedEntry,
  LOSSES,
  type ResultKind,
  resultKinds,
} from '../../../search/exec/accepted.ts';
import { faultKinds, faultMeant, shownFault } from '../../../search/exec/sweep.ts';
import { formsIn, namesOf } from '../../../scenarios/story/intervention/frontEnds.ts';
import { plainValue } from '../../../scenarios/story/syntax/yaml/plainValue.ts';
import { placed } from '../../../scenarios/story/syntax/yaml/position.ts';
import {
  asWrittenOrPasted,
  isMap,
  isScalar,
  isSeq,
  readYaml,
  type YamlDocument,
  type YamlFormat,
} from '../../../scenarios/story/syntax/yaml/readYaml.ts';
import { withHiddenNamed } from '../../../scenarios/text/hiddenCharacters.ts';
import { asText, openFile, readWith } from '../../files/inputFile.ts';
import { InputError, StoryFileError } from '../../terminal/errors.ts';
import type { Io } from '../../terminal/io.ts';
import { type AcceptedMistake, acceptedMessage } from './execAcceptedTexts.ts';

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

/** @throws InputError about its first mistake, with the line. */
export function readAccepted(path: string, io: Io): readonly AcceptedEntry[] {
  const bytes = readWith(openFile(path, ['accepted'], io), (all) => all, BYTES_MAX);
  if (bytes.length > BYTES_MAX)
    throw new InputError({ id: 'wrong.tooLarge', params: { path, bytesMax: BYTES_MAX } });
  const text = asText(bytes);
  return asWrittenOrPasted(text, ACCEPTED, (format) =>
    new Reader(path, documentIn(text, format, path)).entries(),
  );
}

function documentIn(text: string, format: YamlFormat, path: string): YamlDocument {
  let document: YamlDocument | null = null;
  try {
    document = readYaml(text, format);
    plainValue(document); // Aliases have the limits of a story.
    return document;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const wrong = document === null ? error : placed(document, error);
    const { problem, position } = wrong;
    if (problem.id !== 'error.notYaml' && problem.id !== 'error.tooManyValues')
      throw new StoryFileError(path, wrong);
    const mistake: AcceptedMistake =
      problem.id === 'error.notYaml'
        ? { is: 'notYaml', reason: problem.params.reason }
        : { is: 'tooManyValues', max: problem.params.valuesMax };
    throw new InputError(acceptedMessage('accepted.mistake', { path, line: position?.line ?? 1, mistake }));
  }
}

class Reader {
  private readonly path: string;
  private readonly document: YamlDocument;

  constructor(path: string, document: YamlDocument) {
    this.path = path;
    this.document = document;
  }

  entries(): readonly AcceptedEntry[] {
    const { contents } = this.document.parsed;
    const version = isMap(contents) ? contents.get('accepted') : undefined;
    if (typeof version !== 'string' || !/^[1-9]\d*$/.test(version))
      throw this.wrong(contents, { is: 'noVersion' });
    if (Number(version) > ACCEPTED_VERSION) {
      const params = { path: this.path, found: Number(version), known: ACCEPTED_VERSION };
      throw new InputError({ id: 'wrong.laterFormat', params });
    }
    const failures = this.fieldsOf(contents, ['accepted', 'failures']).get('failures');
    if (isSeq(failures)) return failures.items.map((node) => this.entryOf(node));
    if (failures === undefined || (isScalar(failures) && failures.value === '')) return [];
    throw this.wrong(failures, { is: 'notList' });
  }

  private entryOf(node: unknown): AcceptedEntry {
    const fields = this.fieldsOf(this.document.resolved(node), [
      'result',
      'test',
      'message',
      'after',
      'faults',
      'reason',
    ]);
    const optional = (key: string): string | null =>
      fields.has(key) ? this.textOf(fields.get(key), key) : null;
    const required = (key: string): unknown => {
      if (!fields.has(key)) throw this.wrong(node, { is: 'missing', key });
      return fields.get(key);
    };
    const word = this.textOf(required('result'), 'result');
    const result = resultKinds.find((kind) => kind === word);
    if (result === undefined) throw this.wrong(fields.get('result'), unknown('result', word, resultKinds));
    if (result === 'hang' && fields.has('message'))
      throw this.wrong(fields.get('message'), { is: 'hangMessage' });
    const message = result === 'hang' ? '' : this.textOf(required('message'), 'message');
    // Nothing else tells one hang from another.
    if (result === 'hang' && !fields.has('faults')) required('after');
    const after = optional('after');
    const mistake = after === null ? null : mistakeInCause(after, result);
    if (mistake !== null) throw this.wrong(fields.get('after'), mistake);
    return {
      result,
      test: optional('test'),
      message,
      ...(after !== null && { after: faultMeant(after) }),
      faults: fields.has('faults') ? this.faultsOf(fields.get('faults')) : [],
      reason: optional('reason') || null,
      line: this.lineOf(node),
    };
  }

  private faultsOf(listed: unknown): readonly string[] {
    const faults = (isSeq(listed) ? listed.items : [listed]).map((one) =>
      this.textOf(this.document.resolved(one), 'faults'),
    );
    if (faults.length === 0 || faults.length > FAULTS_MAX || faults.includes(''))
      throw this.wrong(listed, { is: 'faults', max: FAULTS_MAX });
    const mistake = faults.map(mistakeInFault).find((one) => one !== null);
    if (mistake !== undefined) throw this.wrong(listed, mistake);
    return faults.map(faultMeant);
  }

  private fieldsOf(node: unknown, known: readonly string[]): ReadonlyMap<string, unknown> {
    if (!isMap(node)) throw this.wrong(node, { is: 'notEntry' });
    return new Map(
      node.items.map(({ key, value }) => {
        const word = isScalar(key) ? String(key.value) : '';
        if (!known.includes(word)) throw this.wrong(key, unknown('key', word, known));
        return [word, this.document.resolved(value)];
      }),
    );
  }

  private textOf(node: unknown, key: string): string {
    if (isScalar(node) && typeof node.value === 'string') return node.value;
    throw this.wrong(node, { is: 'notText', key });
  }

  private lineOf(node: unknown): number {
    return this.document.startOf(node)?.line ?? 1;
  }

  private wrong(node: unknown, mistake: AcceptedMistake): InputError {
    return new InputError(
      acceptedMessage('accepted.mistake', { path: this.path, line: this.lineOf(node), mistake }),
    );
  }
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
