/** The programs of the default search whose requests have known answers. */
import { expect, it } from 'vitest';
import { playProgram } from '../../cli/live/programs/playProgram.ts';
import { create, Examination } from '../../clients/program/knownAnswers/examination.ts';
import { KNOWN_SETTINGS, topics } from '../../clients/program/knownAnswers/knownAnswers.ts';
import {
  READ_ONLY_SETTINGS,
  READ_ONLY_STEPS,
  readOnlyAnswers,
} from '../../clients/program/knownAnswers/readOnlyAnswers.ts';
import type { Main } from '../../clients/program/programRun.ts';
import type { Scenario } from '../../api/index.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';

async function endOf(main: Main, settings: object, steps: Scenario['steps'] = [{ at: '0s', start: 'all' }]) {
  const { end } = await playProgram(
    main,
    {
      zablab: 3,
      ensemble: { servers: 3, clientExpiry: false, ...settings },
      network: { partitions: 'stall' },
      steps,
    },
    {},
  );
  return end.type === 'failed' ? String(end.error) : end.type;
}

const asking =
  (...names: readonly (keyof typeof topics)[]): Main =>
  async (client) => {
    for (const name of names) {
      const exam = await Examination.begin(client, `/${name}`);
      await exam.expect(create(exam.root));
      await topics[name](exam);
    }
  };

it('the model gives each answer', async () => {
  const names = Object.keys(topics) as (keyof typeof topics)[];
  expect(await endOf(asking(...names), { ...KNOWN_SETTINGS, servers: 1 })).toBe('finished');
});

it('another answer fails the program', async () => {
  expect(await endOf(asking('quotas'), { servers: 1 })).toMatch(
    /"OK" instead of "QUOTAEXCEEDED" for .*\/quotas\/a\/a/,
  );
});

it('servers without a leader give theirs, unless they have no local sessions', async () => {
  const main: Main = (client) => readOnlyAnswers(client, new RandomChoices('1', 'trial'));
  expect(await endOf(main, READ_ONLY_SETTINGS, READ_ONLY_STEPS)).toBe('finished');
  const without = { ...READ_ONLY_SETTINGS, localSessionsEnabled: false };
  expect(await endOf(main, without, READ_ONLY_STEPS)).toMatch(/^Error: /);
});
