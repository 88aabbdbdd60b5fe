/** Texts of `zablab check`: English. */
import { count, grouped } from '../../scenarios/index.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

export const checkInEnglish = {
  'wrong.nothingToCheck': (p: { folder: string }) =>
    `${p.folder}: this folder contains no story (*.yaml, *.yml, *.json), no capsule (*.zsim) and no client program (*.mjs, *.ts)`,
  'wrong.reportOverStory': (p: { option: string; path: string }) =>
    `${p.option} ${p.path}: this is one of the story files; the report would overwrite it`,
  'wrong.sameReport': (p: { one: string; other: string; path: string }) =>
    `${p.other} ${p.path}: ${p.one} writes the same file`,
  'wrong.budget': (p: { word: string }) =>
    `--fuzz: expected a number of runs such as 500 or a real time such as 60s, found "${p.word}"`,
  'wrong.shard': (p: { word: string; max: number }) =>
    `--shard: expected a part such as 2/4, of at most ${grouped(p.max)}, found "${p.word}"`,
  'wrong.programSeeds': (p: { path: string }) =>
    `${p.path}: "seeds" must be a list of texts, such as ['1', '1/17']`,

  'check.story': (p: { events: number; ended: string }) =>
    `${grouped(p.events)} ${p.events === 1 ? 'event' : 'events'}, ${p.ended}`,
  'check.program': (p: { runs: number; ended: string }) => `${runs(p.runs)}, ${p.ended}`,
  'check.capsule': (p: { property: string; at: string }) => `violated again at ${p.at}: ${p.property}`,
  'check.capsuleMatched': (p: { property: string; percent: number }) =>
    `violated again, ${p.percent} % as recorded: ${p.property}`,
  'check.search': () => 'random runs',
  'check.searched': (p: { runs: number; events: number }) => `${runs(p.runs)}, ${grouped(p.events)} events`,
  'check.found': (p: { property: string; run: number; capsule: string }) =>
    `violated: ${p.property} (run ${p.run}, saved as ${p.capsule})`,
  'check.seed': (p: { seed: string; text: string }) => `seed ${p.seed}: ${p.text}`,
  'check.differs': (p: { digests: readonly string[] }) =>
    `two runs with the same seed differ: digests ${p.digests.join(' and ')}`,
  'check.programDiffers': (p: { seed: string; digests: readonly string[] }) =>
    `seed ${p.seed}: two runs differ (digests ${p.digests.join(' and ')}): the program uses an unseeded source of randomness, such as crypto`,
  'check.unmet': (p: { text: string; found: string | null }) =>
    `not met: ${p.text}${p.found === null ? '' : `; found: ${p.found}`}`,
  'check.broken': (p: { name: string }) => `violated: ${p.name}`,
  'check.more': (p: { first: string; more: number }) => `${p.first}, and ${p.more} more`,
  'check.wrong': () => 'invalid story',
  'check.wrongAt': (p: { line: number; column: number }) =>
    `invalid story: line ${p.line}, column ${p.column}`,
  'check.wrongFile': () => 'invalid file',
  'check.fault': () => 'internal error of zablab',
  'check.summary': (p: {
    stories: number;
    programs: number;
    capsules: number;
    isSearched: boolean;
    passed: number;
    failed: number;
    wrong: number;
    ended: string;
  }) => {
    const what = [
      count(p.stories, 'story', 'stories'),
      ...(p.programs === 0 ? [] : [count(p.programs, 'program')]),
      ...(p.capsules === 0 ? [] : [count(p.capsules, 'capsule')]),
      ...(p.isSearched ? ['random runs'] : []),
    ].join(', ');
    return [
      `${what}: ${p.passed} passed`,
      ...(p.failed === 0 ? [] : [`${p.failed} failed`]),
      ...(p.wrong === 0 ? [] : [`${count(p.wrong, 'file')} invalid`]),
      `${p.ended} of virtual time`,
    ].join(', ');
  },
  'check.interrupted': (p: { done: number; all: number }) =>
    `Interrupted after ${p.done} of ${count(p.all, 'story', 'stories')}. Results so far:`,
  'check.output': (p: { seed: string; digest: string; events: number }) =>
    `seed ${p.seed}, digest ${p.digest}, ${grouped(p.events)} events`,
  'check.programOutput': (p: { seeds: readonly string[]; digests: readonly string[] }) =>
    p.digests.map((digest, index) => `seed ${p.seeds[index] ?? ''}, digest ${digest}`).join('; '),
  'check.view': () => 'view',
  'check.subject.story': () => 'story',
  'check.subject.program': () => 'client program',
  'check.subject.capsule': () => 'recorded failure',
  'check.subject.search': () => 'search',
};
