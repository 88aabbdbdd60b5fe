/** What a client does with znodes, watches and sessions, as a command to its process. */
import { type NamedRelease, pathMistake, releaseMeant, type ServiceRequest } from '../../../model/index.ts';
import { serviceRulesOf } from '../../../model/znodes/requests/serviceRules.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import type { Fault, ProcessId } from '../../../sim/index.ts';
import type { AuthoredCreate, AuthoredPart } from '../authored/authoredService.ts';
import type { AuthoredStep } from '../authored/authoredStep.ts';
import type { Scenario } from '../authored/scenario.ts';
import { ScenarioError, type Path } from '../../text/mistakes/scenarioError.ts';
import { readAcl } from '../syntax/aclText.ts';
import { clip } from '../syntax/time.ts';
import { micros } from '../syntax/latencyText.ts';
import type { Place } from '../verbs/record.ts';
import { type Cast, clientProcess, numberOf, requireClient } from './servers.ts';
import { targetOf } from './targets.ts';

/** Two ticks of the default length. */
const TIMEOUT_MS = 4_000;

type Asked = Pick<AuthoredCreate, 'by' | 'through' | 'timeout' | 'readOnly'>;

/** @throws ScenarioError when there is no such client. */
export function processOf({ by = 1 }: Asked, { cast, path, verb }: Place): ProcessId {
  const client = numberOf(by, cast);
  requireClient(client, cast, [...path, verb, 'by'], by);
  return clientProcess(cast, client);
}

/** @throws ScenarioError when there is no such server or client. */
export function asking(asked: Asked, requestsOf: () => readonly ServiceRequest[], place: Place): Fault {
  const { cast, path, verb, step } = place;
  const process = processOf(asked, place);
  const { through, timeout, readOnly } = asked;
  const timeoutMs = timeout === undefined ? TIMEOUT_MS : Math.ceil(micros(timeout) / 1_000);
  const requests = requestsOf().map((request) =>
    request.type === 'create2' && mayReachOldRelease(step as AuthoredStep, through, cast)
      ? { ...request, type: 'create' as const }
      : request,
  );
  const command = { do: 'ask', requests, timeoutMs, ...(readOnly !== undefined && { readOnly }) } as const;
  const about = through === undefined ? {} : { about: targetOf(through, cast, [...path, verb, 'through']) };
  return { kind: 'command', process, command, ...about };
}

export function oldReleasesOf(
  servers: readonly { readonly id: number; readonly release?: NamedRelease }[],
  { ensemble, steps }: Pick<Scenario, 'ensemble' | 'steps'>,
): Cast['oldReleases'] {
  const found: Cast['oldReleases'][number][] = [];
  for (const { id, release = ensemble.release } of servers)
    if (lacksCreate2(release)) found.push({ servers: id, fromUs: 0 });
  for (const step of steps)
    if ('release' in step && lacksCreate2(step.release))
      found.push({
        servers: 'start' in step ? step.start : step.restart,
        fromUs: 'at' in step ? micros(step.at) : 0,
      });
  return found;
}

const lacksCreate2 = (release: NamedRelease | undefined): boolean =>
  release !== undefined && serviceRulesOf(releaseMeant(release)).unknown.includes('create2');

/** A later downgrade does not count: an intervention changes nothing before it. */
const mayReachOldRelease = (step: AuthoredStep, through: AuthoredCreate['through'], cast: Cast): boolean =>
  cast.oldReleases.some(
    ({ servers, fromUs }) =>
      (!('at' in step) || micros(step.at) >= fromUs) &&
      (typeof through !== 'number' ||
        [servers].flat().some((one) => typeof one !== 'number' || one === through)),
  );

const everyone = [{ perms: 31, scheme: 'world', id: 'anyone' }];

type PartRequest = Extract<ServiceRequest, { readonly type: 'multi' }>['parts'][number];

export function changeOf(step: AuthoredPart, path: Path): PartRequest {
  if ('create' in step) return creation(step.create, path);
  if ('set' in step) {
    const { path: znode, data, version = -1 } = step.set;
    return { type: 'setData', path: znode, data: bytesOf(data), version };
  }
  const [type, { path: znode, version = -1 }] =
    'delete' in step ? (['delete', step.delete] as const) : (['check', step.check] as const);
  return { type, path: znode, version };
}

function creation(create: AuthoredCreate, at: Path): PartRequest {
  const { path, data = '', acl, ephemeral = false, sequential = false, container = false, ttl } = create;
  const { nextSequence: sequence = 0, firstVersion: version = 0 } = create;
  const chosen = [ephemeral, container, ttl !== undefined].filter((isChosen) => isChosen);
  if (chosen.length > 1 || (container && sequential))
    throw new ScenarioError(at, { id: 'error.znodeKinds', params: {} });
  if (!sequential && pathMistake(path) !== null)
    throw new ScenarioError([...at, 'path'], { id: 'error.badZnode', params: { found: clip(path) } });
  const refuse = (): never => {
    throw new ScenarioError([...at, 'acl'], { id: 'error.badAcl', params: { found: clip(acl ?? '') } });
  };
  const made = {
    path,
    data: bytesOf(data),
    acl: acl === undefined ? everyone : readAcl(acl, refuse),
    ...(sequence + version > 0 && { counters: { sequence, version } }),
  };
  if (ttl !== undefined)
    return { type: 'createTTL', ...made, flags: sequential ? 6 : 5, ttlMs: Math.ceil(micros(ttl) / 1_000) };
  if (container) return { type: 'createContainer', ...made, flags: 4 };
  return { type: 'create2', ...made, flags: (ephemeral ? 1 : 0) + (sequential ? 2 : 0) };
}
