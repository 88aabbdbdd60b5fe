/** Histories of a sound ensemble whose servers lag, and the same with one wrong reply. */
import type { WrittenOperation, WrittenPart } from '../../../clients/history/historyFile.ts';
import { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import {
  childrenOf,
  isRead,
  read,
  sequenceName,
  withoutSession,
  written,
  type Znodes,
} from './treeOracle.ts';

export interface Shape {
  readonly requests: number;
  readonly clients: number;
  readonly hasZxids: boolean;
  /** Of the writes without a reply, and of the requests before which a session ends. */
  readonly lostPercent: number;
  readonly endPercent: number;
  /** How many writes a read may miss, and by how many requests an operation may overlap others on each side. */
  readonly lag: number;
  readonly overlap: number;
}

interface Client {
  readonly name: string;
  seen: number;
  from: number;
  to: number;
}

class Ensemble {
  private readonly choices: RandomChoices;
  private readonly shape: Shape;
  /** After each transaction; the index is one less than its zxid. */
  private readonly states: Znodes[] = [new Map([['/p', { value: '', version: 0, owner: null }]])];
  private readonly clients: Client[] = [];
  private sequence = 0;

  constructor(seed: string, shape: Shape) {
    this.choices = new RandomChoices(seed, 'history');
    this.shape = shape;
  }

  private get newest(): Znodes {
    return this.states.at(-1) as Znodes;
  }

  request(index: number): WrittenOperation {
    const { choices, shape } = this;
    const client = this.client(index);
    const at = 100 * (index + shape.overlap + 1);
    client.from = Math.max(client.from + 1, at - choices.between(0, 100 * shape.overlap));
    client.to = Math.max(client.to + 1, at + choices.between(0, 100 * shape.overlap));
    const asked = { client: client.name, from: client.from / 100 };
    const answered = () => ({
      ...asked,
      to: client.to / 100,
      ...(shape.hasZxids && { zxid: client.seen + 1 }),
    });
    const part = this.part(index, ['children', 'children', 'children', 'get', 'exists', 'multi', ...WRITES]);
    if (isRead(part)) {
      client.seen = Math.max(client.seen, this.states.length - 1 - choices.between(0, shape.lag));
      return { ...answered(), ...part, ...read(this.states[client.seen] as Znodes, part) };
    }
    const parts = part.op === 'multi' ? [0, 1].map(() => this.part(index, [...WRITES, 'check'])) : null;
    const isSequential = part.op === 'create' && part.path !== '/p' && choices.chance(40);
    const named = isSequential ? { ...part, path: `/p/n${sequenceName(this.sequence++)}` } : part;
    const after = written(this.newest, parts ?? [named], client.name);
    const request = parts === null ? named : { op: 'multi' as const, parts };
    const isLost = choices.chance(shape.lostPercent);
    if (!isLost || choices.chance(60)) this.states.push(typeof after === 'string' ? this.newest : after);
    if (isLost) return { ...asked, ...request, ...(isSequential && { path: '/p/n', sequential: true }) };
    client.seen = this.states.length - 1;
    return { ...answered(), ...request, ...(typeof after === 'string' && { result: after }) };
  }

  private client(index: number): Client {
    const slot = this.choices.between(0, this.shape.clients - 1);
    const known = this.clients[slot];
    if (known !== undefined && !this.choices.chance(this.shape.endPercent)) return known;
    if (known !== undefined) this.states.push(withoutSession(this.newest, known.name));
    return (this.clients[slot] = { name: `c${index}`, seen: 0, from: 0, to: 0 });
  }

  private part(index: number, verbs: readonly WrittenPart['op'][]): WrittenPart {
    const { choices } = this;
    const names = childrenOf(this.newest, '/p');
    const op = names.length > 12 && choices.chance(50) ? 'delete' : choices.pick(verbs);
    if (op === 'children') return { op, path: '/p' };
    const name = choices.pick(
      op === 'create' || names.length === 0 || choices.chance(20) ? ['a', 'b', 'c'] : names,
    );
    const path = choices.chance(this.newest.has('/p') ? 8 : 60) ? '/p' : `/p/${name}`;
    const value = choices.chance(30) ? 'same' : String(index);
    if (op === 'create')
      return { op, path, value, ...(path !== '/p' && choices.chance(40) && { ephemeral: true }) };
    const condition = op !== 'get' &&
      op !== 'exists' &&
      choices.chance(25) && { ifVersion: choices.between(0, 1) };
    return { op, path, ...(op === 'set' && { value }), ...condition };
  }
}

const WRITES = ['create', 'create', 'create', 'delete', 'delete', 'set'] as const;

export function soundHistory(seed: string, shape: Shape): readonly WrittenOperation[] {
  const ensemble = new Ensemble(seed, shape);
  return [
    {
      client: 'first',
      op: 'create',
      path: '/p',
      value: '',
      from: 0,
      to: 0.001,
      ...(shape.hasZxids && { zxid: 1 }),
    },
    ...Array.from({ length: shape.requests }, (_, index) => ensemble.request(index)),
  ];
}

/** One list gains or loses a name, or else one write gets another result. The history may still be sound. */
export function withWrongReply(
  seed: string,
  operations: readonly WrittenOperation[],
): readonly WrittenOperation[] {
  const choices = new RandomChoices(seed, 'wrong reply');
  const lists = operations.filter(({ children }) => children !== undefined);
  // A multi that fails after a `create` has more explanations than the oracle knows: the `create` may have been sequential.
  const writes = operations
    .slice(1)
    .filter(
      (operation) =>
        !isRead(operation) && operation.to !== undefined && operation.parts?.[0]?.op !== 'create',
    );
  const candidates = lists.length > 0 && choices.chance(80) ? lists : writes;
  if (candidates.length === 0) return operations;
  const wrong = choices.pick(candidates);
  const { result, children, ...rest } = wrong;
  const created = operations
    .flatMap((operation) => operation.parts ?? [operation])
    .filter(({ op, sequential }) => op === 'create' && sequential !== true);
  const name = choices.pick(['a', ...created.flatMap(({ path = '' }) => path.split('/').slice(2))]);
  const changed =
    children === undefined
      ? { ...rest, ...(result === undefined && { result: 'NONODE' }) }
      : { ...rest, children: [...new Set(children).symmetricDifference(new Set([name]))].sort() };
  return operations.map((operation) => (operation === wrong ? changed : operation));
}

export const textOf = (operations: readonly object[]): string =>
  operations.map((operation) => JSON.stringify(operation)).join('\n');
