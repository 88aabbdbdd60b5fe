import { beginRun, establishedLeader, resolveScenario, storyNamed } from 'zablab';

const story = storyNamed('fresh-five');
if (story === undefined) throw new Error('no such story');
const run = beginRun(resolveScenario(story));
run.advance(5_000_000);

const other = run.fork();
other.world.inject({ kind: 'kill', process: 3 });
other.advance(15_000_000);
run.advance(15_000_000);
console.log(establishedLeader(run.world), establishedLeader(other.world));
