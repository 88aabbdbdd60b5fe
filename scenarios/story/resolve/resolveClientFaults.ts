/** Triggers that wait for the requests of a client, as commands to its process. */
import {
  type LaterFault,
  operations,
  type RequestFault,
  requestFaults,
} from '../../../model/client/faults/clientFault.ts';
import type { Fault } from '../../../sim/index.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredAction, AuthoredStep } from '../authored/authoredStep.ts';
import { clip } from '../syntax/time.ts';
import { readTrigger, type TriggerText, writeTrigger } from '../syntax/triggerText.ts';
import { addresseeOf, commands, hasOutsiders, type Named } from './addressees.ts';
import type { Cast } from './servers.ts';

const requestFaultIn = (step: AuthoredAction): RequestFault | null =>
  requestFaults.find((verb) => verb in step) ?? null;

export const isArming = (step: AuthoredStep): boolean =>
  step.on !== undefined || requestFaultIn(step) !== null;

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
