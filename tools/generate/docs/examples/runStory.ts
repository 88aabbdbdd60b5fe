import { at, kill, leaderIs, resolveScenario, runScenario, type Scenario, start } from 'zablab';

const story: Scenario = {
  zablab: 3,
  name: 'leader-dies',
  ensemble: { servers: 3 },
  steps: [at('0s', start('all')), at('3s', kill('leader'))],
  expect: [leaderIs('any')],
  until: '15s',
};
const result = runScenario(resolveScenario(story));

console.log(result.isOk, result.elections.length);
for (const { id, mode } of result.servers) console.log(id, mode);
