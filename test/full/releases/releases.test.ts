/** Stories that say what a release of ZooKeeper does. Each comes out as it expects, and open bugs show where a run asks for them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  applySettings,
  readStory,
  resolveScenario,
  type RunResult,
  runScenario,
  type Scenario,
  storyNamed,
} from '../../../api/index.ts';
import { withOpenBugs } from '../../../scenarios/run/openBugs.ts';

const folder = join(import.meta.dirname, '../../releases');

/** The built-in story of a bug comes without that bug, and then keeps its write. */
function storyOf(name: string): Scenario {
  const builtIn = storyNamed(name);
  if (builtIn === undefined) return readStory(readFileSync(join(folder, `${name}.yaml`), 'utf8')).scenario;
  const fixed = applySettings(builtIn, ['variants=']);
  return { ...fixed, breaks: [], expect: [{ value: { at: 1, path: '/x', is: '1' } }] };
}

function played(story: Scenario): RunResult {
  const scenario = resolveScenario(story);
  return withOpenBugs(scenario, runScenario(scenario));
}

const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'));

it.each([...files, 'zookeeper-5094', 'trunc-of-committed'])('%s comes out as it expects', (file) => {
  const { isOk, expectations } = played(storyOf(file.replace('.yaml', '')));
  expect(expectations.filter(({ met }) => !met)).toEqual([]);
  expect(isOk).toBe(true);
});

describe('a bug that is open in every release', () => {
  const withBugs = (name: string, bugs: string): RunResult =>
    played(applySettings(storyOf(name), [`bugs=${bugs}`]));

  it.each([
    ['zookeeper-5094', 'trunc-of-committed'],
    ['trunc-of-committed', 'trunc-of-committed'],
    ['disk-fails-once', 'ZOOKEEPER-4882'],
  ])('%s depends on %s, with and without it', (name, bug) => {
    for (const mode of ['fixed', 'as-released']) {
      const { bugs, properties } = withBugs(name, mode);
      expect(bugs).toEqual({ mode, outcomeDependsOn: [bug] });
      expect(properties.some(({ mood, held }) => mood === 'always' && !held)).toBe(mode === 'as-released');
    }
  });

  it('ZOOKEEPER-5094 needs a TRUNC with transactions after it, so another bug comes first', () => {
    const brokenWith = (variants: string): readonly string[] =>
      played(applySettings(storyOf('zookeeper-5094'), [`variants=${variants}`])).properties.flatMap(
        ({ name, mood, held }) => (mood === 'always' && !held ? [name] : []),
      );
    const name = 'restart preserves acknowledged state';
    expect(brokenWith('trunc-of-committed')).not.toContain(name);
    expect(brokenWith('trunc-of-committed,ZOOKEEPER-5094')).toContain(name);
  });

  it('does not matter to a run in which no server comes back, which is then the same run', () => {
    const name = 'answered-before-the-commit-arrives';
    const [fixed, released] = [withBugs(name, 'fixed'), withBugs(name, 'as-released')];
    expect(fixed.digest).toBe(released.digest);
    expect(fixed.bugs?.outcomeDependsOn).toEqual([]);
  });
});

describe('a story runs as released', () => {
  const story: Scenario = {
    zablab: 3,
    ensemble: { servers: 3 },
    network: { partitions: 'stall' },
    steps: [{ at: '0s', start: 'all' }],
    until: '1s',
  };
  const modeOf = (changed: Partial<Scenario>): string =>
    resolveScenario({ ...story, ...changed }).run.ensemble.bugs ?? 'fixed';

  it('whether or not it names a release: of the ensemble, of a server, or of a start', () => {
    expect(modeOf({})).toBe('as-released');
    expect(modeOf({ ensemble: { servers: 3, release: '3.8.0' } })).toBe('as-released');
    expect(modeOf({ ensemble: { servers: [1, 2, { id: 3, release: '3.8.0' }] } })).toBe('as-released');
    expect(modeOf({ steps: [...story.steps, { at: '500ms', restart: 1, release: '3.8.0' }] })).toBe(
      'as-released',
    );
  });

  it('or not, as it says itself', () => {
    expect(modeOf({ bugs: 'as-released' })).toBe('as-released');
    expect(modeOf({ ensemble: { servers: 3, release: '3.8.0' }, bugs: 'fixed' })).toBe('fixed');
    expect(modeOf({ ensemble: { servers: 3, bugs: 'as-released' } })).toBe('as-released');
  });
});
