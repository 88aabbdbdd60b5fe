/**
 * Servers with many znodes: what an operation costs, and that a tree of 100,000 costs about what one of 10 costs, for its versions share
 * storage.
 */
import { asServer, type ServiceRequest } from '../../model/index.ts';
import { applyTransaction } from '../../model/znodes/tree/applyTransaction.ts';
import { type DataTree, emptyTree } from '../../model/znodes/tree/dataTree.ts';
import type { TransactionBody } from '../../model/znodes/tree/transaction.ts';
import { cpuSeconds, keptBytes, measureInTurns, type Subject } from '../measure.ts';
import { atMost, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';
import type { EnsembleRun } from '../workloads/ensemble.ts';
import { ask, creation, creations, pathOf, servingRun } from '../workloads/znodes.ts';

const ROUNDS = scaled(5);
const FEW = 10;
const MANY = scaled(100_000, 10);
const OPERATIONS = scaled(5_000, 4);

const write = (znode: number): ServiceRequest => ({
  type: 'setData',
  path: pathOf(znode),
  data: 'v',
  version: -1,
});

/** Znodes all over the tree, in no order. */
const spread = (index: number, znodes: number): number => (index * 7_919) % znodes;

function filled(znodes: number): EnsembleRun {
  const run = servingRun({ servers: 1 });
  ask(run, creations(znodes));
  return run;
}

/** Each round begins with the same tree: a fork of the run. */
const asking = (run: EnsembleRun, requests: readonly ServiceRequest[]): Subject => ({
  count: requests.length,
  prepare() {
    const fork = run.fork();
    return () => ask(fork, requests);
  },
});

const writes = (run: EnsembleRun, znodes: number): Subject =>
  asking(
    run,
    Array.from({ length: OPERATIONS }, (_, index) => write(spread(index, znodes))),
  );

/** Half of them reads. */
function mixture(): readonly ServiceRequest[] {
  return Array.from({ length: OPERATIONS / 4 }, (_, index): readonly ServiceRequest[] => {
    const path = `/new-${index}`;
    return [
      creation(path),
      { type: 'getData', path, watch: false },
      { type: 'exists', path, watch: false },
      { type: 'delete', path, version: -1 },
    ];
  }).flat();
}

const FORKS = scaled(20_000, 100);
const forks = (run: EnsembleRun): Subject => ({
  count: FORKS,
  prepare: () => () => {
    for (let index = 0; index < FORKS; index++) run.fork();
  },
});

const microseconds = (rates: readonly number[]): number[] => rates.map((rate) => 1_000_000 / rate);

const against = (few: readonly number[], many: readonly number[]): number[] =>
  few.map((rate, round) => rate / (many[round] ?? rate));

export function znodes(): readonly Row[] {
  const before = keptBytes();
  const many = filled(MANY);
  const kept = keptBytes() - before;
  const few = filled(FEW);
  const rates = measureInTurns(
    {
      mixture: asking(few, mixture()),
      few: writes(few, FEW),
      many: writes(many, MANY),
      fewForks: forks(few),
      manyForks: forks(many),
    },
    ROUNDS,
  );
  return [
    row('operations of a server alone, half of them reads', 'operations/s', rates.mixture),
    row('a write with 10 znodes', 'µs', microseconds(rates.few)),
    row('a write with 100,000 znodes', 'µs', microseconds(rates.many)),
    row('the same, against 10', '×', against(rates.few, rates.many), atMost(1.5)),
    row('a fork with 100,000 znodes, against 10', '×', against(rates.fewForks, rates.manyForks), atMost(1.5)),
    row('kept in memory for 100,000 znodes, the log included', 'bytes/znode', [kept / MANY]),
  ];
}

/** A follower that starts with an empty disk, until it has all znodes. */
export function znodesToFollower(): readonly Row[] {
  const run = servingRun({ servers: 3, late: [3] });
  ask(run, creations(MANY));
  const values = Array.from({ length: ROUNDS }, () => {
    const fork = run.fork();
    const wanted = asServer(fork.world.stateOf(1))?.database.lastProcessedZxid;
    const hasAll = (): boolean => asServer(fork.world.stateOf(3))?.database.lastProcessedZxid === wanted;
    fork.inject({ kind: 'start', process: 3 });
    return cpuSeconds(() => {
      while (!hasAll() && fork.step());
    });
  });
  return [
    row(
      'a new follower gets 100,000 znodes',
      'ms',
      values.map((seconds) => seconds * 1_000),
    ),
  ];
}

const acl = [{ perms: 31, scheme: 'world', id: 'anyone' }];

const applied = (tree: DataTree, zxid: number, body: TransactionBody): DataTree =>
  applyTransaction(tree, { zxid, timeMs: zxid, session: '0x1', cxid: 0, body }).tree;

/** @returns A tree whose znode `/a` has this many children. */
function wideTree(children: number): DataTree {
  const made = (path: string, parentCreations: number): TransactionBody => ({
    type: 'create2',
    path,
    data: '',
    acl,
    parentCreations,
    isEphemeral: false,
  });
  let tree = applied(emptyTree(), 1, made('/a', 1));
  for (let index = 0; index < children; index++)
    tree = applied(tree, index + 2, made(`/a/${index}`, index + 1));
  return tree;
}

const SETTINGS = scaled(20_000, 100);

/** The data tree alone: no server, no network, no disk. */
export function trees(): readonly Row[] {
  const settings = (tree: DataTree, znodes: number): Subject => ({
    count: SETTINGS,
    prepare: () => () => {
      let next = tree;
      for (let index = 0; index < SETTINGS; index++) {
        const path = `/a/${spread(index, znodes)}`;
        next = applied(next, znodes + index + 2, { type: 'setData', path, data: 'v', version: index });
      }
    },
  });
  const wide = wideTree(MANY);
  const rates = measureInTurns(
    {
      few: settings(wideTree(FEW), FEW),
      many: settings(wide, MANY),
      lists: { count: 20, prepare: () => () => listed(wide, 20) },
    },
    ROUNDS,
  );
  return [
    row('a write to one of 10 children', 'µs', microseconds(rates.few)),
    row('a write to one of 100,000 children', 'µs', microseconds(rates.many)),
    row(
      'listing 100,000 children',
      'ms',
      rates.lists.map((rate) => 1_000 / rate),
    ),
  ];
}

function listed(tree: DataTree, times: number): void {
  for (let count = 0; count < times; count++) tree.nodes.get('/a')?.children.keys();
}
