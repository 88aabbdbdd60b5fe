/** Faults of one client, and triggers that wait for its requests, as commands to the process of that client. */
import {
  type ClientFault,
  type ClientName,
  type LaterFault,
  operations,
  type RequestFault,
  requestFaults,
} from '../../../model/client/faults/clientFault.ts';
import type { Fault, ProcessId } from '../../../sim/index.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredAction, AuthoredStep, FaultStep } from '../authored/authoredStep.ts';
import { clip } from '../syntax/time.ts';
import { readTrigger, type TriggerText, writeTrigger } from '../syntax/triggerText.ts';
import type { FaultIn } from '../words/faults.ts';
import { numberOf } from './clients.ts';
import { type Cast, clientProcess, requireClient, requireServer } from './servers.ts';
import { targetsOf } from './targets.ts';

type Named = number | string;

/** The processes that get a command, and whom it means there. */
interface Addressee {
  readonly processes: readonly ProcessId[];
  readonly client: ClientName;
}

/** @returns The id as servers write it; null if the text is not one. Java, Go and Python print ids as signed decimals. */
export function readSession(text: string): `0x${string}` | null {
  if (!/^(?:0x[0-9a-f]{1,16}|-?[1-9]\d{6,19})$/i.test(text)) return null;
  const id = BigInt(text);
  return id >= 1n << 64n || id < -(1n << 63n) ? null : `0x${BigInt.asUintN(64, id).toString(16)}`;
}

/** A story without clients may be one for a program, whose clients come later. */
const hasOutsiders = ({ isServing, clients }: Cast): boolean => isServing === true || clients === 0;

function addresseeOf(named: Named, cast: Cast, path: Path): Addressee {
  const relay = clientProcess(cast, cast.clients + 1);
  const session = typeof named === 'string' ? readSession(named) : null;
  if (named === 'all' || named === 'any' || session !== null) {
    const ofStory = Array.from({ length: cast.clients }, (_, index) => clientProcess(cast, index + 1));
    return { processes: [...ofStory, ...(hasOutsiders(cast) ? [relay] : [])], client: session ?? 'all' };
  }
  const number = numberOf(named, cast);
  const isOutside = hasOutsiders(cast) && number > cast.clients;
  if (!isOutside) requireClient(number, cast, path, named);
  const client = clientProcess(cast, number);
  return { processes: [isOutside ? relay : client], client };
}

const commands = ({ processes, client }: Addressee, fault: ClientFault): readonly Fault[] =>
  processes.map((process) => ({ kind: 'command', process, command: { do: 'disturb', client, fault } }));

const requestFaultIn = (step: AuthoredAction): RequestFault | null =>
  requestFaults.find((verb) => verb in step) ?? null;

export const isArming = (step: AuthoredStep): boolean =>
  step.on !== undefined || requestFaultIn(step) !== null;

type ClientStep = FaultStep<FaultIn<'client'>> & { readonly on?: string };

/** @throws ScenarioError if the story has no such client or server. */
export function clientFaultsOf(step: ClientStep, cast: Cast, path: Path): readonly Fault[] {
  const to = (verb: string, named: Named): Addressee => {
    if (named !== 'any') return addresseeOf(named, cast, [...path, verb]);
    if (step.on === undefined)
      throw new ScenarioError([...path, verb], { id: 'clientFault.which', params: { verb } });
    return { processes: [0], client: named }; // The process that fires the trigger takes it.
  };
  if ('disconnect' in step) return commands(to('disconnect', step.disconnect), { kind: 'disconnect' });
  if ('expire' in step)
    return expiries(step.expire, cast, [...path, 'expire'], (named) => to('expire', named));
  if ('moveClient' in step) {
    const targets = targetsOf(step.to, cast, [...path, 'to']);
    const servers = targets.filter((target) => typeof target === 'number');
    const [about] = servers.length === 0 ? targets : [];
    return commands(to('moveClient', step.moveClient), { kind: 'move', servers }).map((fault) =>
      about === undefined ? fault : { ...fault, about },
    );
  }
  if (!('isolate' in step)) return [];
  const { refuse: refuses = false, expires = false } = step;
  const reaches = [step.with ?? []].flat();
  for (const server of reaches) requireServer(server, cast, [...path, 'with']);
  const others = cast.servers.filter((server) => !reaches.includes(server));
  if (others.length === 0)
    throw new ScenarioError([...path, 'with'], { id: 'clientFault.wholeSite', params: {} });
  return [
    ...(reaches.length === 0 ? [] : [{ kind: 'partition', sides: [reaches, others] } as const]),
    ...commands(to('isolate', step.isolate), { kind: 'isolate', reaches, refuses, expires }),
  ];
}

function expiries(named: Named, cast: Cast, path: Path, to: (named: Named) => Addressee): readonly Fault[] {
  if (typeof named === 'number' || named === 'any' || cast.names.includes(named))
    return commands(to(named), { kind: 'expire' });
  // Only the run knows which server leads, and which has local sessions.
  const command = { do: 'expire', session: sessionOf(named, path) };
  return cast.servers.map((process) => ({ kind: 'command', process, command }));
}

/** @returns `all`, or the id as servers write it. @throws ScenarioError if it is neither. */
export function sessionOf(text: string, path: Path): string {
  const session = text === 'all' ? text : readSession(text);
  if (session !== null) return session;
  throw new ScenarioError(path, { id: 'error.badSession', params: { found: clip(text) } });
}

/** `heal` ends the isolation of clients, too. */
export const rejoining = (cast: Cast): readonly Fault[] =>
  commands(addresseeOf('all', cast, []), { kind: 'rejoin' });

/**
 * @param effects - What the verb of the step causes when its request comes.
 * @throws ScenarioError if the trigger is not valid, or does not fit the verb.
 */
export function arming(
  step: AuthoredStep,
  effects: readonly LaterFault[],
  cast: Cast,
  path: Path,
): readonly Fault[] {
  const verb = requestFaultIn(step);
  const trigger = triggerOf(step, verb, [...path, 'on']);
  const { by, ...pattern } = trigger;
  const at = [...path, step.on === undefined ? (verb ?? 'on') : 'on'];
  const { processes, client } = addresseeOf(by ?? 'any', cast, at);
  const text = writeTrigger(
    verb === 'loseReply' && pattern.at === 'reply' ? { ...trigger, at: 'request' } : trigger,
  );
  const armed = { text, pattern, action: verb ?? effects };
  // Clients outside are all in the last process.
  if (hasOutsiders(cast) || processes.length === 1)
    return commands({ processes: processes.slice(-1), client }, { kind: 'arm', trigger: armed });
  const shared = { id: Number(path[1]), processes };
  return commands({ processes, client }, { kind: 'arm', trigger: { ...armed, shared } });
}

function triggerOf(step: AuthoredStep, verb: RequestFault | null, path: Path): TriggerText {
  const { on = 'write' } = step;
  const read = readTrigger(on);
  if (read === null)
    throw new ScenarioError(path, { id: 'clientFault.trigger', params: { found: clip(on), operations } });
  if (verb === null) return read;
  const named = (step as unknown as Readonly<Record<RequestFault, Named>>)[verb];
  const own = named === 'any' || named === 'all' ? null : named;
  if (own !== null && read.by !== null && own !== read.by)
    throw new ScenarioError(path, { id: 'clientFault.twoClients', params: { one: read.by, other: own } });
  if (verb !== 'loseReply' && read.at !== 'request')
    throw new ScenarioError(path, { id: 'clientFault.tooLate', params: { verb } });
  if (verb === 'commitLate' && !WRITES.includes(read.operation))
    throw new ScenarioError(path, { id: 'clientFault.onlyWrites', params: { writes: WRITES } });
  return {
    ...read,
    by: own ?? read.by,
    at: verb === 'loseReply' && read.at === 'request' ? 'reply' : read.at,
  };
}

const WRITES: readonly string[] = ['create', 'set', 'delete', 'multi', 'setAcl', 'write'];
