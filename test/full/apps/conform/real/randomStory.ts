/** Short stories with the faults that real servers can be given. */
import type { Scenario } from '../../../../../api/index.ts';
import { RandomChoices } from '../../../../../scenarios/run/randomChoices.ts';

const FAULTS = 5;

/** Writes are placed just before and after faults, where they are most likely to be caught under way. */
export function randomStory(seed: string): Scenario {
  const choices = new RandomChoices(seed, 'real servers');
  const servers = choices.pick([3, 3, 3, 4, 5]);
  const ids = Array.from({ length: servers }, (_, index) => index + 1);
  const steps: object[] = [{ at: '0s', start: 'all' }];
  const write = (atMs: number): void => {
    const through = choices.pick([...ids, 'leader']);
    const own = {
      path: `/w${steps.length}`,
      value: String(steps.length),
      through,
      client: choices.between(1, 3),
    };
    const burst = choices.chance(25) && { count: 3, window: 3 };
    steps.push({
      at: `${atMs}ms`,
      write: { ...own, session: choices.pick(['own', 'kept', 'kept']), ...burst },
    });
  };
  let atMs = 600;
  write(atMs);
  for (let left = FAULTS; left > 0; left--) {
    atMs += choices.between(300, 1_800);
    if (choices.chance(70)) write(atMs - choices.below(15));
    steps.push({ at: `${atMs}ms`, ...faultAmong(ids, choices) });
    if (choices.chance(50)) write(atMs + choices.between(1, 280));
  }
  steps.push({ at: `${atMs + 3_100}ms`, settle: 'all' });
  write(atMs + 6_000);
  return {
    zablab: 2,
    name: `random-${seed}`,
    seed,
    ensemble: {
      servers,
      ...(servers === 4 && { observers: [1] }),
      tickTime: 500,
      initLimit: 5,
      syncLimit: 3,
    },
    steps: steps as Scenario['steps'],
    until: `${atMs + 7_000}ms`,
  };
}

function faultAmong(ids: readonly number[], choices: RandomChoices): object {
  const [mixed, apart] = [choices.shuffled(ids), ids.length === 5 ? choices.between(1, 2) : 1];
  const [target, pair] = [choices.pick(['leader', 'leader', 'a follower', mixed[0]]), mixed.slice(0, 2)];
  const lasting = { for: `${choices.between(200, 3_000)}ms` };
  return choices.pick([
    { kill: target, ...lasting },
    { restart: target },
    { powerOff: target, ...lasting },
    { pause: target, ...lasting },
    { partition: [mixed.slice(0, apart), mixed.slice(apart)], ...lasting },
    { partition: [ids.slice(-1), ids.slice(0, -1)], ...lasting },
    { cut: pair, ways: 'one', ...lasting },
    { reset: pair },
  ]);
}
