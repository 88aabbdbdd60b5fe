import { applySettings, resolveScenario, runScenario, storyNamed, withInterventions } from 'zablab';

const story = storyNamed('fresh-five');
if (story === undefined) throw new Error('no such story');
const changed = withInterventions(applySettings(story, ['tickTime=500']), ['8s kill leader']);

console.log(runScenario(resolveScenario(story)).leader, runScenario(resolveScenario(changed)).leader);
