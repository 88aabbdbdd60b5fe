/** Reads the English narration of each stored failure, and holds its claims against the simulated world, with none of the narration's predicates. */
import { expect, it } from 'vitest';
import { beginRun, resolveScenario, type Scenario, tell } from '../../api/index.ts';
import { beginNarration, narrate } from '../../scenarios/run/narration/narrate.ts';
import { containsQuorum } from '../../model/configuration/quorum.ts';
import { serverAt, type ZabStates } from '../../scenarios/run/serverFacts.ts';
import { throws } from '../../sim/data/thrown.ts';
import { AssertionError, Trace, type TraceRow } from '../../sim/index.ts';
import { failingBugs, storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';

type Params = Record<'server' | 'leader' | 'zxid' | 'epoch', number> & Record<'voters' | 'removed', number[]>;
type Claim = (p: Params, world: ZabStates, past: readonly TraceRow[]) => boolean;
type Entry = { zxid?: number; hash?: number; record?: { zxid: number } } | null;

const zxidsIn = (list: { toJSON(): unknown }): number[] =>
  (list.toJSON() as Entry[]).map((one) => one?.record?.zxid ?? one?.zxid ?? 0);

function onDisk(world: ZabStates, id: number): number[] {
  const { log, files } = world.diskOf(id).durable;
  const snapshots = Object.values(files) as { tree?: { history: typeof log } }[];
  return [log, ...snapshots.flatMap(({ tree }) => tree?.history ?? [])].flatMap(zxidsIn);
}

const applied = (world: ZabStates, id: number): number[] =>
  zxidsIn(serverAt(world, id)?.database.tree.history ?? { toJSON: () => [] });

const anywhere = (world: ZabStates, id: number): Set<number> =>
  new Set([...applied(world, id), ...zxidsIn(world.diskOf(id).contents.log), ...onDisk(world, id)]);

const dataOf = (past: readonly TraceRow[], kind: string) =>
  past.filter((row) => row.kind === kind).map(({ node, data }) => ({ node, ...(data as Params) }));

const claims: readonly (readonly [RegExp, Claim])[] = [
  [/that it has \S+ on disk|synced its log to disk/, (p, world) => onDisk(world, p.server).includes(p.zxid)],
  [/ha(s|ve) it on disk/, (p, world) => p.voters.every((id) => onDisk(world, id).includes(p.zxid))],
  [
    /fewer disks have it/,
    (p, world) => world.servers.filter((id) => onDisk(world, id).includes(p.zxid)).length < p.voters.length,
  ],
  [
    /stores that on disk/,
    (p, world) => Number(world.diskOf(p.server).durable.cells['acceptedEpoch']) >= p.epoch,
  ],
  [
    /promised to follow no older|will no longer follow/,
    (p, _world, past) =>
      p.voters.every(
        (id) =>
          id === p.server ||
          dataOf(past, 'ackEpochSent').some((one) => one.node === id && one.epoch >= p.epoch),
      ),
  ],
  [
    /ha(s|ve) its history/,
    (p, world) => {
      const history = applied(world, p.server);
      return p.voters.map((id) => anywhere(world, id)).every((has) => history.every((zxid) => has.has(zxid)));
    },
  ],
  [
    /is up to date with/,
    (p, world) => {
      const [own, its] = [p.server, p.leader].map((id) => applied(world, id));
      return own?.join() === its?.join();
    },
  ],
  [
    /never committed/,
    (p, _world, past) => !dataOf(past, 'committed').some(({ zxid }) => p.removed.includes(zxid)),
  ],
  [
    /its leader, does not have/,
    (p, world) => !applied(world, p.leader).some((zxid) => p.removed.includes(zxid)),
  ],
  [/^Leader \d/, (p, world) => serverAt(world, p.server)?.role.kind === 'leading'],
  [
    /(proposes|takes) epoch .*( alone is|\(\d+ of \d+,) a quorum/,
    (p, world) => containsQuorum(given(serverAt(world, p.server)).config.quorum, p.voters),
  ],
];

function falseSentences(story: Scenario): readonly string[] {
  const scenario = resolveScenario(story);
  const [run, narration, trace] = [beginRun(scenario), beginNarration(scenario), new Trace()];
  const [past, wrong] = [[] as TraceRow[], [] as string[]];
  run.world.trace = trace;
  throws(AssertionError, () => {
    while (past.length < 10_000 && run.step(scenario.run.untilUs))
      for (let row = trace.row(past.length); row !== undefined; row = trace.row(past.length)) {
        past.push(row);
        const line = narrate(narration, row);
        if (line === null) continue;
        const text = tell(line, 'en');
        if (
          claims.some(
            ([words, holds]) => words.test(text) && !holds(line.params as Params, run.world.states(), past),
          )
        )
          if (!isDisturbed(trace, row)) wrong.push(`${row.t} µs: ${text}`);
      }
  });
  return wrong;
}

/** Whether a fault follows in the same step of the run, and so has changed the world before the test can look. */
const isDisturbed = (trace: Trace, { i }: TraceRow): boolean =>
  [...trace.rows()].slice(i).some(({ kind }) => kind === 'fault');

it.each(oneIn(30, failingBugs))(
  'each claim about the failure of %s is true, also with another seed',
  (bug) => {
    const story = given(storedFailure(bug));
    expect(falseSentences(story)).toEqual([]);
    expect(falseSentences({ ...story, seed: `${process.env['ZABLAB_PROPERTY_SEED']}` })).toEqual([]);
  },
);
