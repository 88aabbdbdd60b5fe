/** `zablab help VERB`: a verb of `--do`, with an example that has just been played. */
import { bugStories, stories } from '../../scenarios/story/builtIn/stories.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { USUAL_TIME } from '../../scenarios/story/intervention/corrections.ts';
import type { InterventionVerb } from '../../scenarios/story/intervention/verbs.ts';
import { verbIn, verbNames, verbRecords } from '../../scenarios/story/verbs/all.ts';
import { endsOf, isFaultVerb } from '../../scenarios/story/verbs/faults.ts';
import { causes } from '../../scenarios/text/narration/zh-CN/faults.ts';
import { synonymsInChinese } from '../../scenarios/text/zh-CN/synonyms.ts';
import { type Changes, wordsOf } from '../files/changes.ts';
import { accountOfStory } from '../stories/prepareRun.ts';
import { findStory } from '../stories/storySource.ts';
import { inputErrorLine } from '../terminal/errors.ts';
import { shellWords } from '../terminal/oneLine.ts';
import { type Page, wordsIn } from './helpPages.ts';
import { PLAIN_STORY } from '../../scenarios/story/intervention/firstStarts.ts';

export const meaningOf = ({ verb }: InterventionVerb, language: Language): string =>
  language === 'en'
    ? verbRecords[verb].description
    : (synonymsInChinese[verb]?.split(', ')[0] ?? (isFaultVerb(verb) ? causes[verb]('…') : verb));

/** Some verbs have an effect only after another step, or before one. */
function* settingsFor({ verb, group }: InterventionVerb): Generator<Changes> {
  const { example, takes, trial = [] } = verbRecords[verb];
  const own = `${USUAL_TIME} ${verb} ${example}`;
  const begun = verbNames
    .filter((other) => other !== verb && endsOf(other).some((end) => end === verb))
    .map((other) => `5s ${other} ${verbRecords[other].example.replace(/ for \S+/, '')}`);
  const [whom] = example.split(' ');
  const before = [
    ...(verb === 'start' ? [[`5s kill ${whom}`]] : verb === 'restart' ? [[]] : []),
    ...begun.flatMap((line) => [[line], [line, '6s write 1 /a=1']]),
    [],
    ['5s create /a=1'],
    [`5s kill ${whom}`],
  ];
  const servers = takes.kind === 'members' && group === 'link' ? '5' : undefined;
  const after = [
    ...trial.filter((line) => line.includes(' restart ')).map(() => [`11s restart ${whom}`]),
    [],
    ['10.1s write 1 /b=1'],
    ['10.1s write leader /b=1'],
    [`11s restart ${whom}`],
    [`11s start ${whom}`],
  ];
  // An open bug turns most runs with a full disk into failures.
  for (const bugs of [undefined, 'fixed'])
    for (const first of before)
      for (const last of after) yield { servers, bugs, do: [...first, own, ...last] };
}

/** @returns The words after `zablab` of a run in which the verb has its effect; null if none was found. */
function exampleOf(verb: InterventionVerb): readonly string[] | null {
  const story = findStory(PLAIN_STORY, { directory: '.' });
  for (const changes of settingsFor(verb)) {
    try {
      if (verdictOf(accountOfStory(story, changes)) === 'passed') return ['run', ...wordsOf(changes)];
    } catch (error) {
      if (inputErrorLine(error, 'en') === null) throw error;
    }
  }
  return null;
}

export function verbPage(verb: InterventionVerb, language: Language): Page {
  const { headings, servers, storiesAbout } = wordsIn(language);
  const example = exampleOf(verb);
  const fields = Object.entries(verbRecords[verb.verb].fields).filter(
    ([key, { written }]) =>
      verb.usage.includes(key) || written(key).some(({ part }) => verb.usage.includes(`[${part.usage}]`)),
  );
  const using = [...stories, ...bugStories].filter(({ steps }) => steps.some((s) => verbIn(s) === verb.verb));
  const sections = [
    { heading: headings.usage, rows: [[`zablab run --do "TIME ${verb.usage}"`, '']] as const },
    // The records of verbs describe their fields only in English.
    {
      heading: headings.options,
      rows: language === 'en' ? fields.map(([key, field]) => [key, field.description] as const) : [],
    },
    { heading: headings.servers, rows: /SERVER|\bA\b/.test(verb.usage) ? servers : [] },
    { heading: storiesAbout, rows: using.slice(0, 3).map(({ name }) => [`zablab run ${name}`, ''] as const) },
    {
      heading: headings.examples,
      rows: example === null ? [] : ([[shellWords(['zablab', ...example]), '']] as const),
    },
  ];
  return {
    command: verb.verb,
    title: meaningOf(verb, language),
    sections: sections.filter(({ rows }) => Object.keys(rows).length > 0),
  };
}
