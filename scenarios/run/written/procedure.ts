/** Replaces each `roll`, and each `zooCfgFile` of a step, by plain steps. */
import { isLoopback, isWildcard } from '../../../model/configuration/zooCfg/address.ts';
import { writableLeader } from '../outages/service.ts';
import type { AuthoredZooCfg } from '../../story/authored/authoredEnsemble.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { castOf, resolveScenario } from '../../story/resolve/resolve.ts';
import { absentMembers, serversInUse } from '../../story/resolve/resolveWait.ts';
import type { Cast } from '../../story/resolve/servers.ts';
import { checkScenario, isForReader } from '../../story/shape/checkScenario.ts';
import { checkShape } from '../../story/shape/checkShape.ts';
import { writtenShape } from '../../story/shape/scenarioShape.ts';
import { actionIn, changed, type Fields, momentIn, stepOf } from '../../story/parts.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { applySettings, type Setting } from '../../story/settings.ts';
import { caught } from '../../../sim/data/thrown.ts';
import { originOf, withOrigin } from '../../story/origin.ts';
import { UNWATCHED } from '../checkingOnly.ts';
import { playStory } from '../play.ts';
import { type RollOrder, ROLLS_MAX, STEPS_MAX } from '../../story/words/vocabulary.ts';
import { type RollGate, waiting, waitOfRoll } from './rollWaits.ts';

export interface Reading {
  /** By the index of its step as written: the settings of a `zooCfgFile`, with a release only if that is a new one. */
  readonly fileOf: (index: number) => AuthoredZooCfg | undefined;
  /** Keys that each roll gets, such as the order of a case. */
  readonly roll?: Fields;
  /** @returns The story as it will be run, to see who leads. */
  readonly asRun: (story: Scenario) => Scenario;
  /** `--servers`, which decides whom `all` means. */
  readonly sizes: readonly Setting[];
}

interface Written extends Fields, RollGate {
  readonly roll?: number | readonly number[] | 'all';
  readonly order?: RollOrder;
  readonly members?: readonly number[];
  readonly zooCfg?: string | number;
}

/** How long a server is down, unless the step says so. A JVM takes a few seconds to stop and start. */
const DOWN = '5s';
/** An operator takes at least this long to look at a server. A fault can come meanwhile. */
const APART = '5s';

// oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
const then = (time: unknown = '0s'): Fields => ({ then: time });

/** @returns The story, each step with its origin. */
export function withPlainSteps(value: unknown, reading: Reading): Scenario {
  const { steps: all } = Object(value) as Fields;
  if (!Array.isArray(all) || !all.some(isForReader)) return value as Scenario;
  checkShape(writtenShape, value, []);
  const written = all as readonly Written[];
  const bare = checkScenario(changed(value as Scenario, { steps: [], expect: undefined, until: undefined }));
  const origins = written.map((part, index) => originOf(part) ?? { index, part });
  const files = origins.map(({ index }) => reading.fileOf(index));
  const casts = written.map((step, index) => castOfFile(files[index] ?? settingsIn(step), index));
  const lists = written.map((step, index) =>
    isForReader(step) ? (step.members ?? casts[index]?.servers) : undefined,
  );
  const base = withSpare(
    applySettings(bare, reading.sizes),
    lists.flatMap((list) => list ?? []),
  );
  const cast = castOf(base);
  const plainSteps = (leaderOf: LeaderOf) => {
    const steps: AuthoredStep[] = [];
    let rolls = 0;
    for (const [index, step] of written.entries()) {
      const place = { base, cast, above: steps, path: ['steps', index], file: files[index] };
      const plain =
        step.roll === undefined
          ? startsOf(step, place)
          : rollOf({ ...step, ...reading.roll }, lists[index], place, leaderOf);
      const moved = casts[index] ? movedServers(cast, casts[index], index) : [];
      const origin = origins[index] && { ...origins[index], ...(moved.length > 0 && { moved }) };
      steps.push(...plain.map((one) => withOrigin(changed(one, { optional: step['optional'] }), origin)));
      if (steps.length > STEPS_MAX || (step.roll !== undefined && rolls === ROLLS_MAX))
        throw tooLong(place.path, written, rolls, steps.length);
      if (step.roll !== undefined) rolls++;
    }
    return steps;
  };
  // The number of steps does not depend on who leads, so they are counted before anything is played.
  let needsLeader = false;
  const counted = plainSteps(() => {
    needsLeader = true;
    return null;
  });
  const steps = needsLeader ? plainSteps((above) => leaderAfter(above, base, reading.asRun)) : counted;
  return { ...(value as Scenario), ensemble: base.ensemble, steps };
}

function tooLong(path: Path, written: readonly Written[], fitting: number, steps: number): ScenarioError {
  const rolls = written.filter(({ roll }) => roll !== undefined).length;
  if (rolls === 0)
    return new ScenarioError(path, { id: 'error.tooManySteps', params: { steps, stepsMax: STEPS_MAX } });
  const params = { rolls, fitting, rollsMax: ROLLS_MAX, stepsMax: STEPS_MAX };
  return new ScenarioError(path, { id: 'error.tooManyRolls', params });
}

type LeaderOf = (steps: readonly AuthoredStep[]) => number | null;

const settingsIn = ({ roll, zooCfg }: Written): AuthoredZooCfg | undefined =>
  roll !== undefined && typeof zooCfg === 'string' ? { zooCfg } : undefined;

/** @throws ScenarioError about the step: the file of the ensemble is another. */
function castOfFile(ensemble: AuthoredZooCfg | undefined, index: number): Cast | undefined {
  const cast = ensemble && caught(ScenarioError, () => castOf({ ensemble, steps: [] }));
  if (!(cast instanceof ScenarioError)) return cast;
  throw new ScenarioError(['steps', index, 'zooCfg'], cast.problem, { within: cast.within });
}

/** A machine that only a later file lists is a spare one. */
function withSpare(story: Scenario, listed: readonly number[]): Scenario {
  const { servers } = castOf(story);
  const added = [...new Set(listed)].filter((id) => !servers.includes(id));
  const spare = [...(story.ensemble.spare ?? []), ...added];
  return added.length === 0 ? story : { ...story, ensemble: { ...story.ensemble, spare } };
}

/**
 * A file that calls its own host 0.0.0.0 or localhost moves nothing.
 *
 * @returns The servers that get another host. @throws ScenarioError for other ports, or another server's address.
 */
function movedServers(before: Cast, after: Cast, index: number): readonly number[] {
  const addressOf = ({ addresses }: Cast, id: number) =>
    addresses[id]?.addresses.find(({ host }) => !isWildcard(host));
  const isOwnName = (cast: Cast, server: number): boolean => {
    const local = cast.servers.filter((id) => isLoopback(addressOf(cast, id)?.host ?? ''));
    return local.includes(server) && local.length < cast.servers.length;
  };
  return after.servers.filter((server) => {
    const [old, next] = [addressOf(before, server), addressOf(after, server)];
    if (old === undefined || next === undefined || JSON.stringify(old) === JSON.stringify(next)) return false;
    const [path, params] = [['steps', index], { server }];
    if (old.host === next.host) throw new ScenarioError(path, { id: 'error.otherPorts', params });
    const other = before.servers.find((id) => JSON.stringify(addressOf(before, id)) === JSON.stringify(next));
    if (other !== undefined)
      throw new ScenarioError(path, { id: 'error.otherServersHost', params: { server, other } });
    return !isOwnName(before, server) && !isOwnName(after, server);
  });
}

interface Place {
  /** The story without its steps. */
  readonly base: Scenario;
  readonly cast: Cast;
  readonly above: readonly AuthoredStep[];
  readonly path: Path;
  readonly file: AuthoredZooCfg | undefined;
}

/** @returns What a start of this server gets from the file of its step. */
function fromFile(server: number, { file, path }: Place): Fields {
  if (file === undefined) return {};
  const { zooCfg, myid = [], release } = file;
  const text = typeof zooCfg === 'string' ? zooCfg : zooCfg[myid.findIndex((id) => Number(id) === server)];
  if (text === undefined)
    throw new ScenarioError([...path, 'zooCfgFile'], { id: 'error.fileOfNoServer', params: { server } });
  return { zooCfg: text, ...(release !== undefined && { release }) };
}

/** Each server has its own text in a manifest, so a step with a file becomes one step for each server. */
function startsOf(step: Written, place: Place): readonly AuthoredStep[] {
  const whole = step as unknown as AuthoredStep;
  if (place.file === undefined) return [whole];
  if (step.zooCfg !== undefined) throw twoFiles(place.path);
  const verb = 'start' in step ? 'start' : 'restart';
  const { apart, ...action } = changed(actionIn(whole), { zooCfgFile: undefined, [verb]: undefined });
  const servers = serversInUse([stepOf(then(), { [verb]: step[verb] })], {
    ...place.cast,
    spare: unused(place),
  });
  const isById = step[verb] === 'all' || servers.length === [step[verb]].flat().length;
  if (!isById) throw new ScenarioError([...place.path, verb], { id: 'error.zooCfgNeedsId', params: {} });
  const inOrder = step[verb] === 'all' ? servers : ([step[verb]].flat() as readonly number[]);
  return inOrder.map((server, position) =>
    stepOf(position === 0 ? momentIn(whole) : then(apart), {
      [verb]: server,
      ...fromFile(server, place),
      ...action,
    }),
  );
}

const unused = ({ cast, above }: Place): readonly number[] =>
  cast.spare.filter((id) => !serversInUse(above, cast).includes(id));

const twoFiles = (path: Path): ScenarioError =>
  new ScenarioError([...path, 'zooCfgFile'], {
    id: 'error.onlyOneKeyOf',
    params: { role: 'members', first: 'zooCfgFile', second: 'zooCfg' },
  });

/**
 * From servers 1, 2 and 3 to a file with 1, 2 and 4: stops 3, starts 4, and restarts 1 and 2. A dropped server goes first, because no
 * server with the new file would follow it. An added one comes next, because the restarted ones need its vote.
 *
 * `highest first` goes down from the highest id, but adds servers from the lowest, as a StatefulSet does.
 *
 * @param listed - The servers of the new file; undefined if the list stays.
 */
function rollOf(
  step: Written,
  listed: readonly number[] | undefined,
  place: Place,
  leaderOf: LeaderOf,
): readonly AuthoredStep[] {
  if ('every' in step)
    throw new ScenarioError([...place.path, 'every'], { id: 'error.repeatedRoll', params: {} });
  if (place.file !== undefined && step.zooCfg !== undefined) throw twoFiles(place.path);
  const named = step.roll === 'all' ? null : [step.roll ?? []].flat();
  const running = serversInUse(place.above, place.cast);
  const staying = listed ?? named ?? running;
  const dropped = running.filter((id) => !staying.includes(id));
  const added = staying.filter((id) => !running.includes(id));
  const restarted = running.filter((id) => staying.includes(id));
  const known = {
    kept: step.waitForAll === true ? running : restarted.filter((id) => named?.includes(id) ?? true),
    absent:
      listed === undefined && step.waitForAll === true
        ? absentMembers(place.above, place.cast).filter((id) => !added.includes(id))
        : [],
  };
  const waitAfter = (server: number | null, whom: readonly number[] | 'all'): Fields =>
    waitOfRoll(step, server, { ...known, whom, inUse: serversInUse([...place.above, ...steps], place.cast) });
  const steps: AuthoredStep[] = [];
  steps.push(stepOf(momentIn(step as unknown as AuthoredStep), waitAfter(null, 'all')));
  const renewed: number[] = [];
  function take(server: number): void {
    const change = dropped.includes(server) ? 'drop' : running.includes(server) ? 'restart' : 'add';
    steps.push(...stepsOf(server, change, step, place));
    if (change !== 'drop') renewed.push(server);
    // A server with the old file cannot follow an added one, and serves again only after its own restart.
    const mayLeaveBehind =
      renewed.some((id) => added.includes(id)) && restarted.some((id) => !renewed.includes(id));
    const isAnyLeft = renewed.length > 0 || serversInUse([...place.above, ...steps], place.cast).length > 0;
    const awaited = mayLeaveBehind ? renewed.toSorted((a, b) => a - b) : 'all';
    // The pause comes first, so that the operator looks at the servers right before the next one stops.
    if (isAnyLeft) steps.push(stepOf(then(step['apart'] ?? APART), waitAfter(server, awaited)));
  }
  const ordered = (ids: readonly number[]) =>
    step.order === 'highest first' ? ids.toSorted((a, b) => b - a) : ids;
  const changing =
    step['addFirst'] === true ? [...added, ...ordered(dropped)] : [...ordered(dropped), ...added];
  const all = named === null ? [...changing, ...ordered(restarted)] : ordered(named);
  const rest = step.order === 'followers first' ? all.filter((id) => restarted.includes(id)) : [];
  for (const server of all.filter((id) => !rest.includes(id))) take(server);
  const leader = rest.length > 1 ? leaderOf([...place.above, ...steps]) : null;
  for (const server of rest.toSorted((a, b) => Number(a === leader) - Number(b === leader))) take(server);
  // With reconfiguration on, a server takes the list of its leader, whatever its file says.
  const { ensemble } = place.base;
  const isDynamic =
    ensemble.zooCfg === undefined
      ? (ensemble.reconfigEnabled ?? place.above.some((one) => 'reconfig' in one))
      : place.cast.firstEdition !== null;
  const mayKeepList = named === null && listed !== undefined && isDynamic;
  return mayKeepList ? [...steps, stepOf(then(), waiting(step, 'reconfig', 'serving'))] : steps;
}

function stepsOf(
  server: number,
  change: 'drop' | 'add' | 'restart',
  step: Written,
  place: Place,
): readonly AuthoredStep[] {
  const { release, startup, listening, members, zooCfg, emptyDisk, for: down = DOWN } = step;
  const kill = stepOf(then(), { kill: server });
  if (change === 'drop') return [kill];
  const start = {
    ...fromFile(server, place),
    ...changed({}, { release, startup, listening, members, zooCfg }),
  };
  if (change === 'add') return [stepOf(then(), { start: server, ...start })];
  return [
    kill,
    ...(emptyDisk === true ? [stepOf(then(), { loseDisk: server })] : []),
    // Unlike `start`, it takes effect although the end of an added fault has started the server with its old file.
    stepOf(then(down), { restart: server, ...start }),
  ];
}

/** The operator asks once who leads. @returns The leader when the last of these steps has happened. */
function leaderAfter(steps: readonly AuthoredStep[], base: Scenario, asRun: Reading['asRun']): number | null {
  const resolved = resolveScenario(asRun({ ...base, steps }));
  const last = resolved.asked?.origins.findLastIndex((path) => path?.[1] === steps.length - 1) ?? -1;
  const { run } = playStory(resolved, {
    parts: { ...UNWATCHED, skipsOutages: false, stopsLoops: true },
    everyUs: 50_000,
    isOver: (now) => now.timesTaken(last) > 0,
  });
  return writableLeader(run.world.states());
}
