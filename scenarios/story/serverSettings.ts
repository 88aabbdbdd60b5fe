/** Settings of one server: `start.4=0.5s`, `zxid.2=1.9`, `log.2=1.1-1.5,2.1`, `epoch.1=2`, `round.3=6`, `role.5=observer`, `weight.3=0`. */
import { epochOf, makeZxid, type Zxid, zxidAsPair } from '../../model/index.ts';
import { caught } from '../../sim/data/thrown.ts';
import { duration } from '../text/format.ts';
import { type Path, ScenarioError } from '../text/mistakes/scenarioError.ts';
import type { AuthoredServer, AuthoredServerList } from './authored/authoredEnsemble.ts';
import type { AuthoredStep } from './authored/authoredStep.ts';
import type { Scenario } from './authored/scenario.ts';
import { contents } from './builtIn/generated/contents.ts';
import { listServers } from './resolve/listServers.ts';
import { resolveInitialDisk } from './resolve/resolveInitialDisk.ts';
import { requireServer } from './resolve/servers.ts';
import { startAlone, startedBy } from './resolve/startSteps.ts';
import { clip, readTimeFrom } from './syntax/time.ts';
import { readZxid } from './syntax/zxidText.ts';
import { posedText } from './posedTexts.ts';
import { unknownWord } from './words/wordProblem.ts';

/** In the order in which they are applied: a server is added before it gets a disk. */
export const serverFacts = ['role', 'zxid', 'log', 'epoch', 'round', 'start', 'weight'] as const;
type ServerFact = (typeof serverFacts)[number];

export interface ServerSetting {
  /** The option that an error names. */
  readonly option: string;
  readonly fact: ServerFact;
  readonly server: number;
  readonly value: string;
}

/** @returns Null if the key is not that of one server. */
export function serverKeyIn(key: string): Pick<ServerSetting, 'fact' | 'server'> | null {
  const [, name, digits] = /^(\w+)\.(\d{1,9})$/.exec(key) ?? [];
  const fact = serverFacts.find((one) => one === name);
  return fact === undefined ? null : { fact, server: Number(digits) };
}

/** @throws ScenarioError whose path is the option that is wrong. */
export function withServerSettings(scenario: Scenario, settings: readonly ServerSetting[]): Scenario {
  // A removal takes `start: all` apart, so it comes after each addition.
  const rank = ({ fact, value }: ServerSetting): number =>
    2 * serverFacts.indexOf(fact) + Number(value === 'none');
  const inOrder = settings.toSorted((a, b) => rank(a) - rank(b));
  const changed = inOrder.reduce((story, setting) => change(story, setting, settings), scenario);
  const isMovedOnly = settings.every(({ fact, value }) => fact === 'start' && value !== NEVER);
  return isMovedOnly || !isBuiltIn(scenario) ? changed : posed(changed);
}

const NEVER = 'never';
const roles = ['voter', 'observer', 'none'];

function change(scenario: Scenario, setting: ServerSetting, all: readonly ServerSetting[]): Scenario {
  const { option, fact, server: id, value } = setting;
  const path = [option];
  const servers = listServers(scenario.ensemble);
  if (fact !== 'role') requireServer(id, { servers: servers.map((server) => server.id) }, path);
  if (fact === 'start') return withStart(scenario, id, value === NEVER ? null : timeIn(value, path));
  if (scenario.ensemble.zooCfg !== undefined)
    throw new ScenarioError(path, { id: 'error.settingNeedsList', params: {} });
  const { ensemble } = scenario;
  if (fact === 'role') return withRole(scenario, ensemble, setting);
  if (fact === 'weight') {
    // ZooKeeper reads weights only beside groups.
    const voters = servers.flatMap((one) =>
      one.role === 'observer' || ensemble.observers?.includes(one.id) ? [] : one.id,
    );
    const { groups = [voters], weights } = ensemble;
    return {
      ...scenario,
      ensemble: { ...ensemble, groups, weights: { ...weights, [id]: countIn(value, 0, path) } },
    };
  }
  const epoch = all.findLast((other) => other.fact === 'epoch' && other.server === id);
  const hasZxid = all.some((other) => other.fact === 'zxid' && other.server === id);
  const changed = (server: AuthoredServer): AuthoredServer => {
    if (fact === 'round') return { ...server, logicalClock: Math.max(0, countIn(value, 1, path) - 1) };
    if (fact === 'log') return withLog(server, value, hasZxid, path);
    if (fact === 'epoch') return withEpoch(server, countIn(value, 0, path), path);
    return withZxid(
      server,
      zxidIn(value, epoch === undefined ? 0 : countIn(epoch.value, 0, [epoch.option]), path),
    );
  };
  const listed = servers.map((server) => (server.id === id ? changed(server) : server));
  return { ...scenario, ensemble: { ...ensemble, servers: listed } };
}

function countIn(value: string, min: number, path: Path): number {
  if (/^\d{1,6}$/.test(value) && Number(value) >= min) return Number(value);
  throw new ScenarioError(path, { id: 'error.settingInteger', params: { found: clip(value), min } });
}

function timeIn(value: string, path: Path): number {
  const us = readTimeFrom(value, 0);
  if (typeof us !== 'number') throw new ScenarioError(path, us);
  return us;
}

/** Tutorials write a zxid as one small number: that is its counter, in the epoch that was set or else in the first. */
function zxidIn(value: string, epoch: number, path: Path): Zxid {
  if (/^\d{1,9}$/.test(value)) return Number(value) === 0 ? 0 : makeZxid(Math.max(1, epoch), Number(value));
  const zxid = readZxid(value);
  if (typeof zxid !== 'number') throw new ScenarioError(path, zxid);
  return zxid;
}

/** A zxid replaces the whole disk, so it implies its epoch. */
function withZxid(server: AuthoredServer, zxid: Zxid): AuthoredServer {
  const {
    disk: _,
    log: _log,
    zxid: _zxid,
    currentEpoch: _current,
    acceptedEpoch: _accepted,
    ...others
  } = server;
  return zxid === 0 ? others : { ...others, zxid: zxidAsPair(zxid) };
}

/** A log replaces the whole disk, too. A zxid that is set beside it must be its last. */
function withLog(server: AuthoredServer, ranges: string, hasZxid: boolean, path: Path): AuthoredServer {
  const log = ranges.split(',').map((range) => range.trim());
  const logged = { ...(hasZxid ? server : withZxid(server, 0)), log };
  const disk = caught(ScenarioError, () => resolveInitialDisk(logged, path));
  if (disk instanceof ScenarioError) throw new ScenarioError(path, disk.problem);
  return logged;
}

function withEpoch(server: AuthoredServer, epoch: number, path: Path): AuthoredServer {
  const { zxid = 0 } = resolveInitialDisk(server, path);
  if (epochOf(zxid) > epoch) {
    const params = { server: server.id, zxid: zxidAsPair(zxid), zxidEpoch: epochOf(zxid), epoch };
    throw new ScenarioError(path, { id: 'error.zxidAfterEpoch', params });
  }
  const { disk, ...others } = server;
  return { ...others, ...disk, currentEpoch: epoch, acceptedEpoch: epoch };
}

/** Adds the server if the ensemble lacks it; `none` removes it. */
function withRole(
  scenario: Scenario,
  ensemble: AuthoredServerList,
  { option, server: id, value }: ServerSetting,
): Scenario {
  if (!roles.includes(value)) throw new ScenarioError([option], unknownWord('word', roles, value));
  const before = listServers(ensemble);
  const { role: _, ...own } = before.find((server) => server.id === id) ?? { id };
  const changed: readonly AuthoredServer[] =
    value === 'none' ? [] : [value === 'observer' ? { ...own, role: 'observer' } : own];
  const servers = [...before.filter((server) => server.id !== id), ...changed].toSorted(
    (a, b) => a.id - b.id,
  );
  const observers = ensemble.observers?.filter((other) => other !== id);
  const { steps } = value === 'none' ? withStart(scenario, id, null) : scenario;
  return {
    ...scenario,
    steps,
    ensemble: { ...ensemble, servers, ...(observers === undefined ? {} : { observers }) },
  };
}

/**
 * Moves the first start of a server, whether the story started it alone, with others, or not at all.
 *
 * @param us - Null: it does not start then.
 */
function withStart(scenario: Scenario, server: number, us: number | null): Scenario {
  const servers = listServers(scenario.ensemble).map(({ id }) => id);
  const moved: readonly AuthoredStep[] = us === null ? [] : [{ at: duration(us), start: server }];
  const steps: AuthoredStep[] = [];
  let isMoved = false;
  for (const step of scenario.steps) {
    if (isMoved || !('start' in step) || !startedBy(step, servers).includes(server)) {
      steps.push(step);
      continue;
    }
    isMoved = true;
    startedBy(step, servers).forEach((other, position) =>
      steps.push(...(other === server ? moved : [startAlone(step, other, position)])),
    );
  }
  return { ...scenario, steps: isMoved ? steps : [...steps, ...moved] };
}

const isBuiltIn = ({ name, group }: Scenario): boolean =>
  contents.some((story) => story.name === name && story.group === group);

/** The texts and expectations of a built-in story are about its own servers. Those of a user's story stay, and are judged. */
function posed(scenario: Scenario): Scenario {
  const { answer: _, expect: _expect, breaks: _breaks, group: _group, ...story } = scenario;
  return {
    ...story,
    title: posedText('title'),
    asks: posedText('asks'),
    steps: story.steps.filter((step) => !('expect' in step)),
  };
}
