/** Marks an exercise, for the page and for `zablab check`. */
import { type ZabProcess, znodesOf } from '../../model/index.ts';
import { textOf } from '../../model/znodes/wire/utf8.ts';
import { type ProcessId, property } from '../../sim/index.ts';
import { storyNamed } from '../story/builtIn/stories.ts';
import { type ExerciseFacts, exerciseNamed } from '../story/exercises.ts';
import type { LinkAge, RunChanges } from '../story/link/changesIn.ts';
import { resolveScenario } from '../story/resolve/resolve.ts';
import { startTimes } from './expectations/startTimes.ts';
import { writesAnsweredIn } from './answeredWrites.ts';
import { areLinked, obstacleOf, writableLeader } from './outages/service.ts';
import { playStory } from './play.ts';
import { serverAt, type ZabStates } from './serverFacts.ts';
import { changed } from './migration/changes.ts';

/** The link of one student must not hold up the marks of a class. */
const EVENTS_MAX = 2_000_000;

type Crashes = { -readonly [Key in 'isAnswered' | 'crashed']: ExerciseFacts[Key] };

const crashes = property<Crashes, ZabProcess>({
  name: 'crashes after a write',
  mood: 'sometimes',
  watches: ['clientAnswered', 'kill', 'powerOff', 'exit'],
  init: () => ({ isAnswered: false, crashed: [] }),
  copy: (ghost) => ({ ...ghost }),
  observe(ghost, seen) {
    if (seen.kind === 'clientAnswered') ghost.isAnswered ||= writesAnsweredIn(seen).length > 0;
    else if (ghost.isAnswered) ghost.crashed = [...ghost.crashed, seen.process];
    return null;
  },
});

/** @returns Whether each condition is met. A run that does not reach its end meets none. @throws ScenarioError about a change. */
export function conditionsMet(name: string, changes: RunChanges, age?: LinkAge): readonly boolean[] {
  const { story = '', conditions = [] } = exerciseNamed(name, 'en') ?? {};
  const own = storyNamed(story);
  if (own === undefined) throw new RangeError(`there is no exercise "${name}"`);
  const scenario = resolveScenario(changed(own, changes, age));
  const parts = { properties: [crashes] };
  const { run } = playStory(scenario, { property: '', eventsMax: EVENTS_MAX, parts });
  const states = run.world.states();
  const { servers } = scenario.run.ensemble;
  const ids = servers.map(({ id }) => id);
  const leader = writableLeader(states);
  const tree = leader === null ? undefined : serverAt(states, leader)?.database.tree;
  const x = tree && znodesOf(tree).nodes.get('/x')?.data;
  const facts: ExerciseFacts = {
    ...(run.ghostOf(crashes.name) as Crashes),
    servers: ids,
    voters: servers.flatMap(({ id, role }) => (role === 'observer' ? [] : id)),
    first: startTimes(scenario.run).starts.flatMap(({ server, atUs }) => (atUs === 0 ? server : [])),
    working: ids.filter(
      (id) => run.world.isUp(id) && !states.isPaused(id) && obstacleOf(id, states) === null,
    ),
    sides: sidesOf(ids, states),
    leader,
    x: x ? textOf(x) : null,
  };
  return conditions.map(({ isMet }) => run.world.nowUs >= scenario.run.untilUs && isMet(facts));
}

const sidesOf = (ids: readonly ProcessId[], states: ZabStates): ExerciseFacts['sides'] =>
  ids.reduce<ExerciseFacts['sides']>((sides, id) => {
    const reached = sides.filter((side) => side.some((other) => areLinked(id, other, states)));
    return [...sides.filter((side) => !reached.includes(side)), [id, ...reached.flat()]];
  }, []);
