/** What a story says about changes of membership: spare servers, addresses, and the step `reconfig`. */
import type { EnsembleConfig, EnsembleServer, LearnerType } from '../../../model/index.ts';
import { lineText, usualAddresses } from '../../../model/configuration/membership.ts';
import type { ReconfigRequest } from '../../../model/znodes/requests/request.ts';
import { type Address, isPort } from '../../../model/configuration/zooCfg/address.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredReconfig } from '../authored/authoredService.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { Scenario } from '../authored/scenario.ts';
import { clip } from '../syntax/time.ts';
import { type Cast, memberOf, requireServer } from './servers.ts';

type Story = Pick<Scenario, 'ensemble' | 'steps'>;

const changesList = (step: AuthoredStep): boolean =>
  ('members' in step && step.members !== undefined) || ('zooCfg' in step && step.zooCfg !== undefined);

/**
 * A story that lists its servers need not enable what it uses. One with a `zoo.cfg` gets what that file says. Spare servers that no
 * edited file adds can only be meant for a `reconfig`, which `--do` or the page may add.
 */
const impliesReconfig = ({ ensemble, steps }: Story): boolean =>
  ensemble.zooCfg === undefined &&
  ensemble.reconfigEnabled === undefined &&
  (steps.some((step) => 'reconfig' in step) || (ensemble.spare !== undefined && !steps.some(changesList)));

/** @throws ScenarioError when a spare server is a member, or an address is not one. */
export function withMembers(config: EnsembleConfig, story: Story): EnsembleConfig {
  const { spare = [], clientAddresses } = story.ensemble;
  const isDynamic = impliesReconfig(story);
  if (spare.length === 0 && clientAddresses === undefined && !isDynamic) return config;
  // A standalone server has no `reconfig`, but it can restart with a longer list.
  const keepsList = story.steps.length > 0 && !story.steps.some(changesList);
  if (config.standalone === true && spare.length > 0 && keepsList)
    throw new ScenarioError(['ensemble', 'spare', 0], { id: 'error.spareOfStandalone', params: {} });
  const servers = [
    ...config.servers,
    ...spare.map((id, index) => spareServer(id, index, config, spare)),
  ].toSorted((a, b) => a.id - b.id);
  const addresses = { ...config.addresses };
  for (const [key, text] of Object.entries(clientAddresses ?? {})) {
    const id = Number(key);
    const path = ['ensemble', 'clientAddresses', key];
    requireServer(id, { servers: servers.map((server) => server.id) }, path, true);
    addresses[id] = { ...(addresses[id] ?? usualAddresses(id)), client: clientAddressOf(text, path) };
  }
  return {
    ...config,
    servers,
    ...(Object.keys(addresses).length > 0 && { addresses }),
    ...(isDynamic && { isDynamic }),
    ...(needsQuorumOfOne(config, story) && { standaloneEnabled: false }),
  };
}

/** A voter that is alone is a quorum only with `standaloneEnabled=false`. A `reconfig` asks for that setting. */
export const needsQuorumOfOne = (config: EnsembleConfig, { ensemble }: Pick<Story, 'ensemble'>): boolean =>
  ensemble.zooCfg === undefined &&
  ensemble.standaloneEnabled === undefined &&
  config.standalone !== true &&
  config.servers.filter(({ role, isSpare }) => role !== 'observer' && isSpare !== true).length === 1;

function spareServer(
  id: number,
  index: number,
  config: EnsembleConfig,
  spare: readonly number[],
): EnsembleServer {
  const path = ['ensemble', 'spare', index];
  if (config.servers.some((server) => server.id === id) || spare.indexOf(id) !== index)
    throw new ScenarioError(path, { id: 'error.duplicateServer', params: { server: id } });
  const own = { id, role: 'participant' } as const;
  const servers = [...config.servers.map(memberOf), own].toSorted((a, b) => a.id - b.id);
  const disk = { zxid: 0, currentEpoch: 0, acceptedEpoch: 0 };
  return {
    ...own,
    isSpare: true,
    disk,
    logicalClock: 0,
    zooCfg: { servers, ...(config.standalone === true && { standalone: false }) },
  };
}

function clientAddressOf(text: string, path: Path): Address {
  const [, bracketed, plain, port = ''] = /^(?:\[([^\]\s]+)\]|([^\s:;,=[\]]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  if (host === undefined || !isPort(Number(port)))
    throw new ScenarioError(path, { id: 'error.badClientAddress', params: { found: clip(text) } });
  return { host, port: Number(port) };
}

/** @returns What the steps of a story need to know about its members. */
export const membersCastOf = (
  config: EnsembleConfig,
): Pick<Cast, 'spare' | 'addresses' | 'firstEdition' | 'isStandalone'> => ({
  isStandalone: config.standalone === true,
  spare: config.servers.flatMap(({ id, isSpare }) => (isSpare === true ? [id] : [])),
  addresses: config.addresses ?? {},
  firstEdition:
    (config.reconfigEnabled ??
    config.isDynamic ??
    config.servers.some(({ zooCfg }) => zooCfg?.reconfigEnabled === true))
      ? 0
      : null,
});

/** `start: all` and `restart: all` leave out a spare server until a step has started it by its id. @returns The cast after this step. */
export function afterStart(cast: Cast, step: AuthoredStep): Cast {
  if (!('start' in step || 'restart' in step)) return cast;
  const { release } = step;
  if (cast.spare.length === 0 && release === undefined) return cast;
  const named = ['start' in step ? step.start : step.restart].flat();
  const started = cast.servers.filter(
    (id) => named.includes(id) || (named[0] === 'all' && !cast.spare.includes(id)),
  );
  const releases = release && Object.fromEntries(started.map((id) => [id, release]));
  return {
    ...cast,
    spare: cast.spare.filter((id) => !named.includes(id)),
    releases: { ...cast.releases, ...releases },
  };
}

/** @throws ScenarioError when the step names no change, mixes the two forms, or names a server that the story lacks. */
export function reconfigRequestOf(
  { add = [], remove = [], members, observers = [], version }: AuthoredReconfig,
  cast: Pick<Cast, 'servers' | 'addresses'>,
  path: Path,
): ReconfigRequest {
  const isIncremental = add.length + remove.length > 0;
  if (members === undefined ? !isIncremental && observers.length === 0 : isIncremental)
    throw new ScenarioError(path, { id: 'error.reconfigForm', params: {} });
  if (version !== undefined && !/^[\da-f]+$/i.test(version))
    throw new ScenarioError([...path, 'version'], {
      id: 'error.configVersion',
      params: { found: clip(version) },
    });
  const linesOf = (key: string, items: readonly (number | string)[]): readonly string[] =>
    items.map((id, index) => {
      if (typeof id === 'string') return id;
      if (!cast.servers.includes(id))
        throw new ScenarioError([...path, key, index], { id: 'error.notSpare', params: { server: id } });
      const { addresses, client } = cast.addresses[id] ?? usualAddresses(id);
      const role = observers.includes(id) ? 'observer' : 'participant';
      return lineText({ id, role, addresses, client: client ?? usualAddresses(id).client });
    });
  const lines = [
    ...new Set([
      ...linesOf(members === undefined ? 'add' : 'members', members ?? add),
      ...linesOf('observers', observers),
    ]),
  ];
  const listOf = (items: readonly (number | string)[]): string | null =>
    items.length === 0 ? null : items.join(',');
  return {
    type: 'reconfig',
    joining: members === undefined ? listOf(lines) : null,
    leaving: listOf(remove),
    members: members === undefined ? null : listOf(lines),
    from: version === undefined ? -1 : Number.parseInt(version, 16),
    isSuperuser: true,
  };
}

/** @returns For each server that it names, what that is afterwards; null if it is no member. */
export function rolesAfter(
  { joining, leaving, members }: ReconfigRequest,
  ids: readonly number[],
): readonly (readonly [number, LearnerType | null])[] {
  const left = members === null ? (leaving?.split(',').map(Number) ?? []) : ids;
  const lines = [...(members ?? joining ?? '').matchAll(/server\.(\d+)=[^,]*/g)];
  return [
    ...left.map((id) => [id, null] as const),
    ...lines.map(([line, id]) => [Number(id), /:observer/i.test(line) ? 'observer' : 'participant'] as const),
  ];
}
