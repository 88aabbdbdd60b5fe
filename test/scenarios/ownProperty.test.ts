/** Properties of a user: checked like the built-in ones, with typed events that must exist. */
import { describe, expect, it } from 'vitest';
import { breachOf } from '../../api/fastCheck.ts';
import { beginRun, resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { ownProperty } from '../../scenarios/run/ownProperty.ts';

const story: Scenario = {
  zablab: 1,
  ensemble: { servers: 3 },
  steps: [
    { at: '0s', start: 'all' },
    { at: '2s', write: { path: '/x', value: '1', through: 1 } },
  ],
  until: '5s',
};

/** Breaks as soon as a server applies a transaction: the data has the fields of that event. */
const nothingApplied = ownProperty({
  name: 'nothing is applied',
  watches: ['delivered', 'kill'],
  init: () => ({ kills: 0 }),
  copy: ({ kills }) => ({ kills }),
  observe(ghost, event) {
    if (event.kind === 'kill') {
      ghost.kills++;
      return null;
    }
    return { rows: [event.row], values: { zxid: event.data.zxid } };
  },
});

describe('ownProperty', () => {
  it('is checked by runScenario, beginRun and breachOf', () => {
    const resolved = resolveScenario(story);
    const properties = [nothingApplied];
    const result = runScenario(resolved, { properties });
    expect(result.isOk).toBe(false);
    expect(result.properties.at(-1)).toMatchObject({ name: 'nothing is applied', held: false });
    expect(runScenario(resolved)).toMatchObject({ isOk: true, digest: result.digest });
    const run = beginRun(resolved, { properties });
    run.advance(resolved.run.untilUs);
    expect(run.breachCount).toBe(1);
    expect(breachOf(story, { properties })?.property).toBe('nothing is applied');
    expect(breachOf(story)).toBeNull();
  });

  it('gets a warning for each event that it watches and never saw', () => {
    const idle = { ...nothingApplied, watches: ['roundStart', 'truncated'], observe: () => null };
    const { warnings } = runScenario(resolveScenario(story), { properties: [idle] });
    expect(warnings.map(({ problem }) => problem.params)).toEqual([{ kind: 'truncated' }]);
  });

  it('may inherit its methods, as an instance of a class does', () => {
    const result = runScenario(resolveScenario(story), { properties: [Object.create(nothingApplied)] });
    expect(result.properties.at(-1)).toMatchObject({ name: 'nothing is applied', held: false });
  });

  it('cannot wait for an event that does not exist', () => {
    const misspelt = { ...nothingApplied, watches: ['delivred'] };
    expect(() => runScenario(resolveScenario(story), { properties: [misspelt] })).toThrow(
      'properties["nothing is applied"].watches: unknown event kind "delivred": did you mean "delivered"?',
    );
    expect(() =>
      ownProperty({
        name: 'typed',
        // @ts-expect-error -- the compiler knows the events, too
        watches: ['aplied'],
        init: () => null,
        copy: () => null,
        observe: () => null,
      }),
    ).toThrow('properties.typed.watches: unknown event kind "aplied"');
  });
});
