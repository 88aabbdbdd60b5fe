/** Marks the links that students have handed in, for homework and for exercises. Each row of their list gets a line. */
import { differenceCount } from '../../../scenarios/run/differenceCount.ts';
import { conditionsMet } from '../../../scenarios/run/markExercise.ts';
import { type Exercise, exerciseNamed } from '../../../scenarios/story/exercises.ts';
import { answerTo, caseOf, studentKey, TAUGHT } from '../../../scenarios/story/homework.ts';
import { ageOf, changesIn } from '../../../scenarios/story/link/changesIn.ts';
import { homeworkIn } from '../../../scenarios/story/link/handIn.ts';
import { simulatedText } from '../../../scenarios/text/simulated.ts';
import { readWith } from '../../files/inputFile.ts';
import { type Checked, judged, runRemark } from '../../output/report/record.ts';
import type { Context } from '../../terminal/context.ts';
import { inputErrorLine } from '../../terminal/errors.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import type { CheckedFile } from './checkedFiles.ts';
import { type Candidate, skippedCandidate } from './checkResult.ts';
import { rowsOf } from './classList.ts';
import { HandIns, type HomeworkEntry, type Objection, placeOf, type RowEntry } from './handIns.ts';
import { checkMessage } from './texts.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

interface Entry extends RowEntry {
  readonly params: URLSearchParams;
  readonly exercise: Exercise | null;
}

type Mark = Objection | readonly [outcome: 'right', CliMessage];

const LABEL_CHARACTERS_MAX = 40;
const clipped = (text: string): string => Array.from(text).slice(0, LABEL_CHARACTERS_MAX).join('');

/**
 * @param files - All lists: a link may be copied from another one.
 * @param assigned - The name of the homework; by default, the one that most students of a list have answered.
 * @returns The marks of one of the lists.
 */
export function homeworkMarks(files: readonly CheckedFile[], assigned: string | undefined, context: Context) {
  const all = files.flatMap((file) => entriesIn(file, context));
  const handIns = new HandIns(all, assigned);
  return (file: CheckedFile): readonly Candidate[] =>
    all.filter((entry) => entry.file === file).map((entry) => candidateOf(entry, all, handIns, context));
}

/** @returns What the answers were marked against, once for all of them; nothing if there was no answer. */
export const markedTexts = (done: readonly Checked[], context: Context): readonly string[] =>
  done.some(({ subject }) => subject === 'homework')
    ? [context.text(checkMessage('check.marked', { simulated: simulatedText(TAUGHT, context.language) }))]
    : [];

const entriesIn = (file: CheckedFile, { language }: Context): readonly Entry[] =>
  rowsOf(readWith(file.open(), asText), file.shown).flatMap((row) => {
    const entries = (row.links.length === 0 ? [{ link: '', column: 0 }] : row.links).map(
      ({ link, column }) => {
        const params = new URLSearchParams(link);
        const [handIn, exercise] = [homeworkIn(params), exerciseNamed(params.get('lesson'), language)];
        const key = handIn
          ? [handIn.homework, studentKey(handIn.student), handIn.answer]
          : [exercise?.name, changesIn(params)];
        return { ...row, file, column, params, handIn, exercise, key: JSON.stringify(key) };
      },
    );
    const answers = entries.filter(({ handIn, exercise }) => handIn ?? exercise);
    return answers.length > 0 ? answers : entries.slice(0, 1);
  });

const isOfHomework = (entry: Entry): entry is Entry & HomeworkEntry => entry.handIn !== null;

/** The name in the row. A row without one has the name in its link. */
function shownOf(entry: Entry): string {
  const { names, handIn, label } = entry;
  const isNamed = names.some((name) => /\p{L}/u.test(name));
  const typed = isNamed || !handIn?.student ? [] : [handIn.student];
  return clipped([...names, ...typed].join(', ') || label) || placeOf(entry);
}

function candidateOf(entry: Entry, all: readonly Entry[], handIns: HandIns, context: Context): Candidate {
  const { file, line, exercise } = entry;
  const label = clipped(entry.label);
  const about = { subject: 'homework', shown: shownOf(entry), folder: file.folder } as const;
  const markOf = (): Mark => {
    if (isOfHomework(entry)) return homeworkMark(entry, handIns, context);
    const homework = exercise && handIns.homeworkOwedBy(entry);
    if (homework) return ['wrong', checkMessage('check.exerciseInstead', { homework })];
    if (exercise)
      return exerciseMark(entry, exercise, all.find(({ key }) => key === entry.key) ?? entry, context);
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
    const account = [
      outcome === 'right' ? seen : runRemark(outcome === 'unsure' ? 'missed' : 'bad', 'homework', mark),
    ];
    const originOf = () => ({ file: file.shown, position: { line, column: 1 } });
    const checked = judged(about, { account, summary, command: [], originOf }, context);
    return Promise.resolve({ ...checked, row: { path: file.shown, line, label: entry.label } });
  };
  return {
    about: entry.kind === 'text' && entry.links.length === 0 ? { ...about, shown: placeOf(entry) } : about,
    run,
  };
}

function homeworkMark(entry: HomeworkEntry, handIns: HandIns, context: Context): Mark {
  const { homework, answer } = entry.handIn;
  if (answer === null) return ['wrong', checkMessage('check.noAnswer')];
  const objection = handIns.objectionTo(entry);
  if (objection !== null && objection[0] !== 'unsure') return objection;
  const right = answerTo(caseOf(entry.handIn));
  const isRight = right.leader === answer.leader && right.rung === answer.rung;
  const mark = checkMessage('check.answer', { homework, answer, right: isRight ? null : right });
  if (objection === null) return [isRight ? 'right' : 'wrong', mark];
  // The teacher may know what the list does not say.
  return ['unsure', checkMessage('check.unsure', { why: context.text(objection[1]), isRight })];
}

/** Its link has no name, and two students may find the same solution. So a repeated one is named, and still counts. */
function exerciseMark(entry: Entry, exercise: Exercise, owner: Entry, context: Context): Mark {
  const { params } = entry;
  const { title, story, changesMax, conditions } = exercise;
  if (params.get('story') !== story || params.has('file') || params.has('run'))
    return ['wrong', checkMessage('check.otherStory', { title })];
  const changes = changesIn(params);
  const count = differenceCount(exercise.name, changes, ageOf(params));
  if (count > changesMax)
    return ['wrong', checkMessage('check.tooManyChanges', { title, changes: count, changesMax })];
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
