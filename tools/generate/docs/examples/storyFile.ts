import { readStory, ScenarioError, tellError, writeStory } from 'zablab';

const { scenario } = readStory('zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }]\n');
console.log(writeStory(scenario));

try {
  readStory('zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, strat: all }]\n');
} catch (error) {
  if (error instanceof ScenarioError) console.log(tellError(error, 'en'));
}
