/** Which processes get the command about a client that a step names. */
import type { ClientFault, ClientName } from '../../../model/client/faults/clientFault.ts';
import type { Fault, ProcessId } from '../../../sim/index.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { clip } from '../syntax/time.ts';
import { type Cast, clientProcess, numberOf, requireClient } from './servers.ts';

export type Named = number | string;

/** The processes that get a command, and whom it means there. */
export interface Addressee {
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
export const hasOutsiders = ({ isServing, clients }: Cast): boolean => isServing === true || clients === 0;

export function addresseeOf(named: Named, cast: Cast, path: Path): Addressee {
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

export const commands = ({ processes, client }: Addressee, fault: ClientFault): readonly Fault[] =>
  processes.map((process) => ({ kind: 'command', process, command: { do: 'disturb', client, fault } }));

/** @returns `all`, or the id as servers write it. @throws ScenarioError if it is neither. */
export function sessionOf(text: string, path: Path): string {
  const session = text === 'all' ? text : readSession(text);
  if (session !== null) return session;
  throw new ScenarioError(path, { id: 'error.badSession', params: { found: clip(text) } });
}
