/** Texts that only `zablab check` prints. */
import { alternatives, count, grouped, list } from '../../../scenarios/text/format.ts';
import { type FileKind, fileKindsInEnglish } from '../../../scenarios/text/mistakes/files.ts';
import type { HandIn } from '../../../scenarios/story/link/handIn.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

export type Answer = NonNullable<HandIn['answer']>;

const answerText = ({ leader, rung }: Answer): string =>
  `${leader} by its ${{ peerEpoch: 'epoch', zxid: 'zxid', sid: 'id' }[rung]}`;

export const english = {
  'wrong.nothingToCheck': (p: { folder: string }) =>
    `${p.folder}: this folder contains no story (*.yaml, *.yml, *.json), no capsule (*.zsim) and no client program (*.mjs, *.ts)`,
  'wrong.allExcluded': (p: { folder: string }) => `${p.folder}: --exclude leaves nothing to check`,
  'wrong.exclude': (p: { pattern: string }) =>
    `--exclude ${p.pattern}: no file or folder in the paths matches this pattern`,
  'wrong.noPaths': () => '--no-built-in leaves nothing to check: give a folder or a file',
  'wrong.budgetOfShards': (p: { runs: number; shards: number }) =>
    `--fuzz: expected at least one run for each of the ${p.shards} shards, found ${p.runs}`,
  'wrong.export.story': (p: { path: string }) =>
    `${p.path} exports a story, which is checked only as YAML or JSON, or in an invariant: export default { story, claim }, or use --exclude`,
  'wrong.export.list': (p: { path: string }) =>
    `${p.path} exports several invariants or stories: export default { story, claims }, give each a file of its own, or use --exclude`,
  'skip.excluded': (p: { pattern: string }) => `--exclude ${p.pattern}`,
  'skip.notFile': () => 'a link to a folder, a pipe or a device',
  'skip.ofTool': () => 'settings or types of another tool',
  'skip.unknown': () => 'not a file that zablab reads',
  'skip.otherKind': (p: { kind: FileKind; command: string }) =>
    `${fileKindsInEnglish[p.kind]}: use "${p.command}"`,
  'skip.beside': () => 'it is read with the zoo.cfg beside it',
  'skip.readWith': (p: { file: string }) => `it is checked together with ${p.file}`,
  'skip.imported': (p: { importer: string }) => `${p.importer} imports it`,
  'skip.test': () => 'a test of a test runner',
  'skip.noExport': () => 'a script without a default export',
  'skip.otherExport': () => 'its default export is neither a function nor an invariant',
  'skip.noParameter': () => 'its function has no parameter for the client',
  'check.skipped': (p: { why: string }) => `skipped: ${p.why}`,
  'check.nothing': () => 'none of your files was checked',
  'check.idleShard': () => 'the other shards check all of your files',
  'check.invariant': (p: { runs: number; faults: number; hasHeld: boolean }) =>
    `${p.hasHeld ? 'held in ' : ''}${runs(p.runs)}; ${count(p.faults, 'fault')} happened`,
  'wrong.allOfStories': () =>
    '--fuzz all tries each single fault in your stories, and there is none: give a story or a zoo.cfg',
  'wrong.budget': (p: { word: string }) =>
    `--fuzz: expected a number of runs such as 500, a real time such as 60s, or all, found "${p.word}"`,
  'check.properties': (p: { isOwn: boolean; results: string }) =>
    `Properties in ${p.isOwn ? 'your' : 'the built-in'} stories: ${p.results}`,
  'check.notExercised': (p: { names: string }) => `Not checked in any of these stories: ${p.names}`,
  'check.capsule': (p: { property: string; at: string }) =>
    `violated again at ${p.at}: the property "${p.property}"`,
  'check.capsuleMatched': (p: { property: string; percent: number }) =>
    `violated again, ${p.percent} % as recorded: the property "${p.property}"`,
  'check.answer': (p: { homework: string; answer: Answer; right: Answer | null }) =>
    `homework ${p.homework}: ${answerText(p.answer)}${p.right === null ? '' : `; right is ${answerText(p.right)}`}`,
  'check.marked': (p: { simulated: string }) => `Homework and exercises are set on ${p.simulated}.`,
  'check.noAnswer': () => 'this link has no answer, or is cut off',
  'check.noLink': () => 'no link to an answer',
  'skip.noLink': (p: { label: string }) => `no link to an answer in "${p.label}"`,
  'check.otherLink': () => 'a link to a run, without an answer; ask for the "Link to hand in"',
  'check.copied': (p: { student: string; place: string }) =>
    `repeats the link of ${p.student} from ${p.place}`,
  'check.otherStudent': (p: { student: string }) => `this link belongs to another student: ${p.student}`,
  'check.otherHomework': (p: { homework: string; assigned: readonly string[] }) =>
    `this link answers homework ${p.homework}, not homework ${alternatives(p.assigned, 'en')}`,
  'check.exerciseInstead': (p: { homework: string }) =>
    `this link is for an exercise, not for homework ${p.homework}`,
  'check.whichHomework': (p: { assigned: readonly string[] }) =>
    `equally many students answer homework ${list(p.assigned, 'en')}; name yours with --homework`,
  'check.similarName': (p: { student: string }) =>
    `cannot tell whether "${p.student}" in the link is this student`,
  'check.sameName': (p: { student: string; places: readonly string[] }) =>
    `cannot tell this student from ${list(p.places, 'en')}: the name "${p.student}" fits each`,
  'check.unsure': (p: { why: string; isRight: boolean }) =>
    `${p.why} (the answer in the link is ${p.isRight ? 'right' : 'wrong'})`,
  'wrong.noHomework': () => '--homework needs a file with homework links',
  'check.exercise': (p: { title: string; unmet: readonly string[]; sameAs: string | null }) =>
    `"${p.title}": ${p.unmet.length === 0 ? 'solved' : `not met: ${p.unmet.join('; ')}`}${p.sameAs === null ? '' : ` (the same changes as ${p.sameAs})`}`,
  'check.otherStory': (p: { title: string }) =>
    `"${p.title}": this link does not have the story of the exercise`,
  'check.tooManyChanges': (p: { title: string; changes: number; changesMax: number }) =>
    `"${p.title}": ${p.changes} changes, but the exercise allows ${p.changesMax}`,
  'check.damagedLink': (p: { title: string; why: string }) => `"${p.title}": this link is damaged: ${p.why}`,
  'check.secondAnswer': (p: { homework: string }) =>
    `homework ${p.homework}: a second answer under this name; the first counts`,
  'check.breaksAnyway': () => 'not searched: the story violates a property on purpose',
  'check.redAnyway': () => 'not searched: the story does not pass even without added faults',
  'check.repaired': (p: { settings: readonly string[] }) =>
    `the runs have ${p.settings.join(', ')} from the start, because the old file fails without that`,
  'check.isRecorded': () => 'not searched: it is a recorded run',
  'check.seed': (p: { seed: string; text: string }) => `seed ${p.seed}: ${p.text}`,
  'check.differs': (p: { digests: readonly string[] }) =>
    `two runs with the same seed differ: digests ${p.digests.join(' and ')}`,
  'check.programDiffers': (p: { seed: string; digests: readonly string[] }) =>
    `seed ${p.seed}: two runs differ (digests ${p.digests.join(' and ')}): the program uses an unseeded source of randomness, such as crypto`,
  'check.survives': (p: { run: string; faults: number }) =>
    `${p.run}; ${p.faults} common faults were tried, and an answered write survives a power failure if the disks are kept`,
  'check.more': (p: { first: string; more: number }) =>
    `${p.first} · ${p.more} more failure${p.more > 1 ? 's' : ''}`,
  'check.wrong': () => 'invalid story',
  'check.wrongAt': (p: { line: number; column: number }) =>
    `invalid story: line ${p.line}, column ${p.column}`,
  'check.wrongFile': () => 'invalid file',
  'check.fault': () => 'internal error of zablab',
  'check.summary': (p: {
    stories: number;
    programs: number;
    invariants: number;
    capsules: number;
    answers: number;
    isSearched: boolean;
    passed: number;
    failed: number;
    wrong: number;
    unchecked: number;
    skipped: number;
    ended: string;
    /** Whether `ended` is the sum of all runs. */
    isTimed: boolean;
  }) => {
    const what = [
      ...(p.stories === 0 && p.answers > 0 ? [] : [count(p.stories, 'story', 'stories')]),
      ...(p.answers === 0 ? [] : [count(p.answers, 'answer')]),
      ...(p.programs === 0 ? [] : [count(p.programs, 'program')]),
      ...(p.invariants === 0 ? [] : [count(p.invariants, 'invariant')]),
      ...(p.capsules === 0 ? [] : [count(p.capsules, 'capsule')]),
      ...(p.isSearched ? ['random runs'] : []),
    ].join(', ');
    return [
      `${what}: ${p.passed} passed`,
      ...(p.failed === 0 ? [] : [`${p.failed} failed`]),
      ...(p.wrong === 0 ? [] : [`${count(p.wrong, 'file')} invalid`]),
      ...(p.unchecked === 0 ? [] : [`${p.unchecked} without a verdict`]),
      ...(p.skipped === 0 ? [] : [`${p.skipped} skipped`]),
      ...(p.isTimed ? [`${p.ended} of virtual time`] : []),
    ].join(', ');
  },
  'check.interrupted': (p: { done: number; all: number }) =>
    `Interrupted after ${p.done} of ${count(p.all, 'story', 'stories')}. Results so far:`,
  'check.programOutput': (p: { seeds: readonly string[]; digests: readonly string[] }) =>
    p.digests.map((digest, index) => `seed ${p.seeds[index] ?? ''}, digest ${digest}`).join('; '),
};

export const checkMessage = messagesOf(english, chinese);
