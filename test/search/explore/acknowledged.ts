/** A protocol small enough for another model checker to count its states: `acknowledged.pml` is the same one. */
import { type Actor, type ConnectionId, World } from '../../../sim/index.ts';
import { Branch, watch } from '../../../sim/choices/branch.ts';
import type { ZabBranch } from '../../../search/explore/hashes.ts';
import { Search } from '../../../search/explore/search.ts';

interface Words {
  readonly message: string;
  readonly item: string;
  readonly stored: string;
  readonly command: never;
  readonly observation: never;
}

interface Member {
  readonly id: number;
  connection: ConnectionId;
  /** Of the leader: its connections, and how many acknowledgements came on each. */
  learners: readonly ConnectionId[];
  acks: readonly number[];
}

const LEADER = 3;

const protocol = (proposals: number): Actor<Member, Words> => ({
  init: (id) => ({ id, connection: 0, learners: [], acks: [0, 0] }),
  copy: ({ id, connection, learners, acks }) => ({ id, connection, learners, acks }),
  handle(self, input, out) {
    switch (input.kind) {
      case 'boot':
        if (self.id !== LEADER) return out.listen('quorum');
        self.learners = [out.open(1, 'quorum', 1_000_000), out.open(2, 'quorum', 1_000_000)];
        return out.setTimer('begin', 2_000_000);
      case 'accepted':
        self.connection = input.connection;
        return;
      case 'timer':
        for (let proposal = 0; proposal < proposals; proposal++) out.post('proposals', 'proposal');
        return;
      case 'post':
        for (const learner of self.learners) out.send(learner, 'proposal');
        return;
      case 'message':
        if (self.id !== LEADER) {
          out.append(input.message);
          out.sync();
        } else self.acks = self.acks.map((acks, at) => acks + Number(self.learners[at] === input.connection));
        return;
      case 'disk':
        if (input.operation === 'sync') out.send(self.connection, 'ack');
        return;
      default:
    }
  },
});

/** @returns The search from the moment before the leader begins. */
export function searchAcknowledged(proposals: number, isUnreduced: boolean): Search {
  const world = World.create(protocol(proposals), { seed: '1', processes: [1, 2, LEADER], digest: 'none' });
  for (const process of [1, 2, LEADER]) world.inject({ kind: 'start', process });
  while (world.step(1_000_000));
  world.waitUntil(1_000_000);
  const branch = Branch.from(world, watch(world, []));
  // A search knows ZooKeeper only by the names of a few channels.
  const search = new Search(branch as unknown as ZabBranch, {
    cast: { servers: [1, 2, LEADER], client: 4, through: LEADER },
    budget: 0,
    isUnreduced,
  });
  while (search.step());
  return search;
}
