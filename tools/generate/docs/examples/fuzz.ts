import { explainFailure, fuzzCase, seedOfCase, shrinkStory, tell } from 'zablab';

for (let index = 0; index < 50; index++) {
  const options = { profile: 'elections', servers: 4, variants: ['half-is-a-quorum'] } as const;
  const { story, resolved, played } = fuzzCase(options, seedOfCase('demo', index));
  const { failure } = played;
  if (failure === null) continue;

  const shrunk = shrinkStory(story, failure.property, { attemptsMax: 100 });
  const { lines } = explainFailure(resolved, failure);
  console.log(failure.property, shrunk !== null && shrunk.steps < story.steps.length);
  console.log(lines.map((line) => tell(line, 'en')).at(-1));
  break;
}
