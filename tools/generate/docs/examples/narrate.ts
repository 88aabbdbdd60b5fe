import { narrateAll, resolveScenario, resultDocument, runScenario, storyNamed, tell } from 'zablab';
import { Trace } from 'zablab/sim';

const story = storyNamed('one-write');
if (story === undefined) throw new Error('no such story');
const scenario = resolveScenario(story);
const trace = new Trace();
const result = runScenario(scenario, { trace });

const lines = [...narrateAll(scenario, trace.rows())].filter(({ weight }) => weight === 'key');
for (const line of lines.slice(1, 4)) console.log(tell(line, 'en'));
console.log(resultDocument(result, 'en').servers[0]?.lastLoggedZxid);
