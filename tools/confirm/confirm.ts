/**
 * `npm run confirm -- --reports 40 --seed NAME`: draws files such as users write, searches each for one harm as `fuzz --find` does, and
 * plays each story that is found on Debian's ZooKeeper. It fails if real servers differ from the model, or show too few of the harms.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { casesIn, openInput } from '../../cli/stories/storySource.ts';
import { subjectOf } from '../../cli/search/subjects.ts';
import { type HarmName, harmNames } from '../../scenarios/run/harm/harm.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { drive, inThisThread } from '../../search/driver.ts';
import { storyToPaste } from '../../search/shrink/storyToPaste.ts';
import { drawFile } from './drawFile.ts';
import { onRealServers } from './onRealServers.ts';

/** A search that has found nothing by then is not counted. */
const RUNS = 100;
const CONFIRMED_MIN = 34 / 40;

const { values } = parseArgs({
  options: {
    reports: { type: 'string', default: '40' },
    seed: { type: 'string', default: '1' },
    out: { type: 'string', default: 'zablab-failures/confirm' },
  },
});

/** @returns The story that a report would print, and the bugs that it names; null if the search finds none. */
async function reportOf(file: string, find: HarmName, accept: readonly string[]) {
  const [found] = casesIn(openInput(file, ['story'], { directory: process.cwd() }));
  if (found === undefined) return null;
  const subject = await subjectOf({ story: found.scenario, find, accept });
  const plan = { seed: values.seed, first: 0, runs: RUNS, find };
  const { failures } = await drive(subject, plan, { play: () => inThisThread(subject, plan) });
  const { examined, drawn } = failures[0] ?? {};
  const lines = examined && storyToPaste(examined.exhibit.story, examined.exhibit.failure, drawn?.kept);
  return lines ? { story: `${lines.join('\n')}\n`, bugs: examined.mistake?.known?.names ?? [] } : null;
}

const counts = { searches: 0, reports: 0, confirmed: 0, differing: 0 };
const confirmedBugs = new Set<string>();
mkdirSync(values.out, { recursive: true });
while (counts.reports < Number(values.reports)) {
  const name = `${values.seed}-${++counts.searches}`;
  const choices = new RandomChoices(name, 'confirm');
  const [file, harm] = [join(values.out, `${name}.yaml`), choices.pick(harmNames)];
  writeFileSync(file, drawFile(choices));
  // Otherwise the bug that is easiest to reach would fill the sample.
  const report = await reportOf(file, harm, counts.searches % 2 === 0 ? [...confirmedBugs] : []);
  if (report === null) {
    console.log(`${name}: no ${harm} found`);
    continue;
  }
  const story = join(values.out, `${name}-${harm}.yaml`);
  writeFileSync(story, report.story);
  const { result, text } = onRealServers(story, harm);
  counts.reports++;
  counts.confirmed += Number(result === 'confirmed');
  counts.differing += Number(result === 'differs');
  if (result === 'confirmed') for (const bug of report.bugs) confirmedBugs.add(bug);
  console.log(
    `${name}: ${harm} (${report.bugs.join(', ') || 'no bug'}): ${result}${result === 'confirmed' ? '' : `\n  ${text}`}`,
  );
}
console.log(
  `Real servers show the harm in ${counts.confirmed} of ${counts.reports} reports, and differ in ${counts.differing}. It took ${counts.searches} searches; their files are in ${values.out}.`,
);
process.exitCode = Number(counts.differing > 0 || counts.confirmed < CONFIRMED_MIN * counts.reports);
