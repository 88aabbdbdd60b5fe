/** What the claims of the manual cost, as multiples of the same run without a claim. */
import { always, breachOf, type Claim, never, within } from '../../api/fastCheck.ts';
import { measureInTurns, type Subject } from '../measure.ts';
import { atMost, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';

const ON_DISKS = 'on the disks of a quorum';

const claims: Readonly<Record<string, Claim>> = {
  'no answered write is lost': always(({ servers, changed }) =>
    changed.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write))),
  ),
  'the order of each client': always(({ servers, changed }) =>
    changed.every(
      (write) =>
        write.previous === null ||
        (write.previous.zxid <= write.zxid &&
          servers.every((server) => !server.has(write) || server.has(write.previous ?? write))),
    ),
  ),
  [ON_DISKS]: always(({ servers, changed }) =>
    changed.every((write) => servers[0]?.isQuorum(servers.filter((server) => server.hasOnDisk(write)))),
  ),
  'one owner': always(({ servers }) =>
    servers.every((a) => servers.every((b) => a.zxid !== b.zxid || a.owner('/x0') === b.owner('/x0'))),
  ),
  'no truncation': never('truncated'),
  'a failover within 2 s': within('2s', ({ writable }) => writable),
};

function played(writes: number, claim?: Claim): Subject {
  const times = Math.ceil(writes / 100);
  const endMs = 1_100 + 30 * times;
  const steps = [
    { at: '0s', start: 'all' },
    {
      every: '30ms',
      from: '1s',
      times,
      write: { path: '/x', value: 'v', count: Math.min(writes, 100), window: 100 },
    },
    { at: `${endMs}ms`, kill: 'leader' },
  ];
  const story = { zablab: 3, ensemble: { servers: 3 }, steps, until: `${endMs + 1_000}ms` };
  return {
    count: 1,
    prepare: () => () => {
      if (breachOf(story, claim === undefined ? {} : { claim }) !== null)
        throw new Error('the claims of the manual hold');
    },
  };
}

export const costOfClaims = (): readonly Row[] =>
  [scaled(500, 10), scaled(50_000, 100)].flatMap((writes, index) => {
    const subjects = Object.entries(claims).map(([name, claim]) => [name, played(writes, claim)] as const);
    const { plain, ...rates } = measureInTurns(
      { plain: played(writes), ...Object.fromEntries(subjects) },
      index === 0 ? scaled(9) : 1,
    );
    return Object.entries<readonly number[]>(rates).map(([name, own]) =>
      row(
        `${name}, ${writes.toLocaleString('en')} writes`,
        '× no claim',
        own.map((rate, round) => (plain[round] ?? 0) / rate),
        atMost(name === ON_DISKS ? 2 : 3),
      ),
    );
  });
