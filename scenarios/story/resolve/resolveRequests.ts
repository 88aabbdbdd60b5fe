/** What a step lets a client ask for: a command to its process, about a server. */
import type { ClientCommand } from '../../../model/index.ts';
import type { Fault } from '../../../sim/index.ts';
import type { AuthoredRequest } from '../authored/authoredStep.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { type Cast, clientProcess, requireClient } from './servers.ts';
import { targetOf } from './targets.ts';
import { numberOf } from './clients.ts';

/** A write creates its parents in one transaction, whose size is the square of this. */
const LEVELS_MAX = 1_000;

/** @throws ScenarioError when there is no such server or client. */
export function requestOf(step: AuthoredRequest, cast: Cast, path: Path): Fault {
  if ('write' in step && step.write.path.split('/').length - 1 > LEVELS_MAX)
    throw new ScenarioError([...path, 'write', 'path'], {
      id: 'error.writeTooDeep',
      params: { max: LEVELS_MAX },
    });
  const { verb, asked, command } = takenApart(step);
  const { client = 1, through = 'any' } = asked;
  const number = numberOf(client, cast);
  requireClient(number, cast, [...path, verb, 'client']);
  const process = clientProcess(cast, number);
  if (through === 'any') return { kind: 'command', process, command: { ...command, through } };
  return {
    kind: 'command',
    process,
    command,
    about: targetOf(through, cast, [...path, verb, 'through']),
  };
}

type Asked = Extract<AuthoredRequest, { open: unknown }>['open'];

function takenApart(step: AuthoredRequest): {
  readonly verb: string;
  readonly asked: Asked;
  readonly command: ClientCommand;
} {
  if ('write' in step) {
    const { path, value, count = 1, window = 1, session = 'own' } = step.write;
    const command = { do: 'write', path, value: String(value), count, window, session } as const;
    return { verb: 'write', asked: step.write, command };
  }
  if ('read' in step) {
    const { path, session = 'own' } = step.read;
    return { verb: 'read', asked: step.read, command: { do: 'read', path, session } };
  }
  if ('sync' in step) {
    const { session = 'own' } = step.sync;
    return { verb: 'sync', asked: step.sync, command: { do: 'sync', session } };
  }
  if ('open' in step) return { verb: 'open', asked: step.open, command: { do: 'open' } };
  return { verb: 'close', asked: step.close, command: { do: 'close' } };
}
