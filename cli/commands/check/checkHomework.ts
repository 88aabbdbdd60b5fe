/** Marks the links that students have handed in, for homework and for exercises. Each row of their list gets a line. */
import { conditionsMet } from '../../../scenarios/run/markExercise.ts';
import { changeCount, type Exercise, exerciseNamed } from '../../../scenarios/story/exercises.ts';
import { answerTo, caseOf, studentKey, TAUGHT } from '../../../scenarios/story/homework.ts';
import { ageOf, changesIn } from '../../../scenarios/story/link/changesIn.ts';
import { type HandIn, homeworkIn } from '../../../scenarios/story/link/handIn.ts';
import { simulatedText } from '../../../scenarios/text/simulated.ts';
import { readWith } from '../../files/inputFile.ts';
import { type Checked, judged, runRemark } from '../../output/report/record.ts';
import type { Context } from '../../terminal/context.ts';
import { inputErrorLine } from '../../terminal/errors.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import type { CheckedFile } from './checkedFiles.ts';
import { type Candidate, skippedCandidate } from './checkResult.ts';
import { type ListRow, rowsOf } from './classList.ts';
import { checkMessage } from './texts.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

/** A row with one of its links, or without any. */
interface Entry extends ListRow {
  readonly file: CheckedFile;
  readonly params: URLSearchParams;
  readonly handIn: HandIn | null;
  readonly exercise: Exercise | null;
  /** Equal for copies of a link. */
  readonly key: string;
}

type Mark = readonly [outcome: 'right' | 'wrong' | 'skipped', CliMessage];

const LABEL_CHARACTERS_MAX = 40;
const placeOf = ({ file, line }: Entry): string => `${file.shown}:${line}`;

/** @param files - All lists: a link may be copied from another one. @returns The marks of one of them. */
export function homeworkMarks(files: readonly CheckedFile[], context: Context) {
  const all = files.flatMap((file) => entriesIn(file, context));
  return (file: CheckedFile): readonly Candidate[] =>
    all.filter((entry) => entry.file === file).map((entry) => candidateOf(entry, all, context));
}

/** @returns What the answers were marked against, once for all of them; nothing if there was no answer. */
export const markedTexts = (done: readonly Checked[], context: Context): readonly string[] =>
  done.some(({ subject }) => subject === 'homework')
    ? [context.text(checkMessage('check.marked', { simulated: simulatedText(TAUGHT, context.language) }))]
    : [];

const entriesIn = (file: CheckedFile, { language }: Context): readonly Entry[] =>
  rowsOf(readWith(file.open(), asText), file.shown).flatMap((row) => {
    const entries = (row.links.length === 0 ? [''] : row.links).map((link) => {
      const params = new URLSearchParams(link);
      const [handIn, exercise] = [homeworkIn(params), exerciseNamed(params.get('lesson'), language)];
      const key = handIn
        ? [handIn.homework, studentKey(handIn.student), handIn.answer]
        : [exercise?.name, changesIn(params)];
      return { ...row, file, params, handIn, exercise, key: JSON.stringify(key) };
    });
    const answers = entries.filter(({ handIn, exercise }) => handIn ?? exercise);
    return answers.length > 0 ? answers : entries.slice(0, 1);
  });

function candidateOf(entry: Entry, all: readonly Entry[], context: Context): Candidate {
  const { file, line, handIn, exercise } = entry;
  const label = Array.from(entry.label).slice(0, LABEL_CHARACTERS_MAX).join('');
  const same = all.filter(({ key }) => key === entry.key);
  // The student who has copied may be the first in the list.
  const owner = same.find((one) => handIn && isNamedIn(one.label, handIn.student)) ?? same[0] ?? entry;
  const shown = (owner === entry && handIn?.student) || label || placeOf(entry);
  const about = { subject: 'homework', shown, folder: file.folder } as const;
  const markOf = (): Mark => {
    if (handIn) return homeworkMark(entry, handIn, owner, all);
    if (exercise) return exerciseMark(entry, exercise, owner, context);
    if (entry.links.length > 0) return ['wrong', checkMessage('check.otherLink')];
    return entry.kind === 'student'
      ? ['wrong', checkMessage('check.noLink')]
      : ['skipped', checkMessage('skip.noLink', { label })];
  };
  const run: Candidate['run'] = (isInterrupted) => {
    const [outcome, mark] = markOf();
    const summary = context.text(mark);
    if (outcome === 'skipped')
      return skippedCandidate({ ...about, subject: 'other', shown: placeOf(entry) }, summary).run(
        isInterrupted,
      );
    const seen = { kind: 'expectation', name: 'homework', outcome: 'seen' } as const;
    const account = [outcome === 'right' ? seen : runRemark('bad', 'homework', mark)];
    const originOf = () => ({ file: file.shown, position: { line, column: 1 } });
    const checked = judged(about, { account, summary, command: [], originOf }, context);
    return Promise.resolve({ ...checked, row: { path: file.shown, line, label: entry.label } });
  };
  return {
    about: entry.kind === 'text' && entry.links.length === 0 ? { ...about, shown: placeOf(entry) } : about,
    run,
  };
}

const wordsOf = (text: string): readonly string[] => studentKey(text).match(/[\p{L}\p{N}]+/gu) ?? [];
const isNamedIn = (label: string, student: string): boolean =>
  wordsOf(student).every((word) => wordsOf(label).includes(word));

function homeworkMark(entry: Entry, handIn: HandIn, owner: Entry, all: readonly Entry[]): Mark {
  const { homework, student, answer } = handIn;
  if (answer === null) return ['wrong', checkMessage('check.noAnswer')];
  if (owner !== entry) {
    // A student may send a form twice, and a reply may quote a link.
    const { label, file } = entry;
    const isSameRow = label === owner.label && (label !== '' || file === owner.file);
    const isOwn = isSameRow || label.startsWith('>') || isNamedIn(label, student);
    return [isOwn ? 'skipped' : 'wrong', checkMessage('check.copied', { student, place: placeOf(owner) })];
  }
  const first = all.find(
    ({ handIn: one }) =>
      one?.answer && one.homework === homework && studentKey(one.student) === studentKey(student),
  );
  if (first?.key !== entry.key) return ['wrong', checkMessage('check.secondAnswer', { homework })];
  const right = answerTo(caseOf(handIn));
  const isRight = right.leader === answer.leader && right.rung === answer.rung;
  return [
    isRight ? 'right' : 'wrong',
    checkMessage('check.answer', { homework, answer, right: isRight ? null : right }),
  ];
}

/** Its link has no name, and two students may find the same solution. So a repeated one is named, and still counts. */
function exerciseMark(entry: Entry, exercise: Exercise, owner: Entry, context: Context): Mark {
  const { params } = entry;
  const { title, story, changesMax, conditions } = exercise;
  if (params.get('story') !== story || params.has('file') || params.has('run'))
    return ['wrong', checkMessage('check.otherStory', { title })];
  const changes = changesIn(params);
  if (changeCount(changes) > changesMax)
    return [
      'wrong',
      checkMessage('check.tooManyChanges', { title, changes: changeCount(changes), changesMax }),
    ];
  try {
    const met = conditionsMet(exercise.name, changes, ageOf(params));
    const unmet = conditions.flatMap(({ text }, index) => (met[index] ? [] : text));
    const sameAs = owner === entry ? null : placeOf(owner);
    return [unmet.length === 0 ? 'right' : 'wrong', checkMessage('check.exercise', { title, unmet, sameAs })];
  } catch (error) {
    const why = inputErrorLine(error, context.language);
    if (why === null) throw error;
    return ['wrong', checkMessage('check.damagedLink', { title, why: why.replace(/^zablab: /, '') })];
  }
}
