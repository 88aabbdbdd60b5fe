/**
 * `npm run failures` renews the stories in `test/failures`. It keeps each one that still fails through its bug. For any other bug it takes the
 * built-in story, or else searches. With names of bugs after `--`, it searches for new stories of those.
 */
import { writeFileSync } from 'node:fs';
import { fuzzCase, shrinkStory } from '../../../api/library.ts';
import { readStory } from '../../../scenarios/run/written/readStory.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { storyNamed } from '../../../scenarios/story/builtIn/stories.ts';
import { seedOfCase } from '../../../search/fuzz/fuzzCase.ts';
import { bugNamed } from '../../../model/index.ts';
import { changed } from '../../../scenarios/story/parts.ts';
import { withoutClaims } from '../../../search/shrink/shrink.ts';
import { storyLines } from '../../../search/shrink/storyToPaste.ts';
import { failingBugs, failureThrough, pathOfFailure, storedFailure } from './storedFailures.ts';

const RUNS = 1_000;
const ATTEMPTS_MAX = 400;

function* searched(name: string): Generator<Scenario> {
  const bug = bugNamed(name);
  // `--bug` does not take a bug that needs a particular setup.
  if (bug === null) return;
  const { release, profile = 'everything', needs } = bug;
  const options = {
    profile,
    release,
    bugs: 'fixed',
    variants: [...bug.variants, ...(needs ? [needs] : [])],
  } as const;
  for (let run = 0; run < RUNS; run++) {
    const { story, played } = fuzzCase(options, seedOfCase('stored', run));
    const failure = played.failure && failureThrough(name, story);
    const shrunk = failure && shrinkStory(story, failure.property, { attemptsMax: ATTEMPTS_MAX });
    if (shrunk) yield shrunk.story;
  }
}

const asked = process.argv.slice(2);

function* candidates(bug: string): Generator<Scenario> {
  const builtIn = asked.length === 0 ? storyNamed(bug) : undefined;
  if (builtIn !== undefined) yield builtIn;
  yield* searched(bug);
}

function renew(bug: string): boolean {
  for (const story of candidates(bug)) {
    const text = `${storyLines(changed(withoutClaims(story), { name: undefined, group: undefined })).join('\n')}\n`;
    if (failureThrough(bug, readStory(text).scenario) === null) continue;
    writeFileSync(pathOfFailure(bug), text);
    return true;
  }
  return false;
}

for (const bug of asked.length === 0 ? failingBugs : asked) {
  const stored = asked.length === 0 ? storedFailure(bug) : null;
  if (stored !== null && failureThrough(bug, stored) !== null) continue;
  const isRenewed = renew(bug);
  console.log(`${bug}: ${isRenewed ? 'renewed' : `no failure found; write ${pathOfFailure(bug)} by hand`}`);
  if (!isRenewed) process.exitCode = 1;
}
