import { describe, expect, it } from 'vitest';
import { type LogRecord, makeZxid, recordOf } from '../../model/index.ts';
import type { ResolvedScenario } from '../../api/index.ts';
import type { TraceRow } from '../../sim/index.ts';
import { keySentences, rowOf, threeServers } from './narrated.ts';

const LEADER = 3;
const CLIENT = 4;

const session = (counter: number): readonly TraceRow[] =>
  agreed(recordOf(makeZxid(1, counter), 0, { type: 'createSession', session: '0x1' }));

const agreed = (record: LogRecord, atMs = 0): readonly TraceRow[] => [
  rowOf('proposed', LEADER, { kind: 'proposed', record, epoch: 1 }, atMs),
  {
    ...rowOf('committed', LEADER, { kind: 'committed', zxid: record.zxid, record, voters: [3, 1] }, atMs),
    holds: ['onDisk'],
  },
];

/** A write through server 2, from the question to the answer. */
function write(path: string, counter: number, atMs = 0): readonly TraceRow[] {
  const zxid = makeZxid(1, counter);
  const operation = { type: 'set', path, value: '1' } as const;
  const asked = { server: 2, cxid: counter, operation };
  return [
    rowOf('clientAsks', CLIENT, { kind: 'clientAsks', ...asked }, atMs),
    ...agreed(recordOf(zxid, counter, { ...operation, session: '0x1' }), atMs),
    rowOf('clientAnswered', CLIENT, { kind: 'clientAnswered', ...asked, zxid, value: null }, atMs),
  ];
}

const many = (path: string, count: number): TraceRow =>
  rowOf('command', CLIENT, {
    command: { do: 'write', path, value: '1', count, window: 2, session: 'kept' },
    peer: 2,
  });

const narrated = (...rows: readonly (readonly TraceRow[])[]): readonly string[] =>
  keySentences(threeServers(), rows.flat());

describe('a write', () => {
  it('is four lines: asked, proposed, committed, answered; its session is mentioned', () => {
    expect(narrated(session(1), write('/x', 2))).toEqual([
      'Client 1 asks server 2 to set /x = 1',
      '3 proposes 1.2: /x = 1 (1.1 opened or closed a session)',
      '3 commits 1.2: 1 and 3 (2 of 3, a quorum) have it on disk',
      "Client 1 hears from server 2: /x = 1 written (server's zxid 1.2)",
    ]);
  });

  it('has lines of its own while writes pause in between; without a pause only the first five do', () => {
    const inARow = Array.from({ length: 9 }, (_, index) => write('/x', index + 1, index * 100));
    expect(narrated(...inARow)).toHaveLength(5 * 4);
    expect(narrated(...inARow, write('/x', 11, 2_000))).toHaveLength(6 * 4);
  });

  it('without a client that waits for it has lines, too: its client may have gone', () => {
    const [asks, proposed, committed] = write('/x', 1) as readonly [TraceRow, TraceRow, TraceRow];
    const fails = rowOf('clientFails', CLIENT, { kind: 'clientFails', server: 2, reason: 'connectionLoss' });
    expect(narrated([asks, fails, proposed, committed])).toEqual([
      'Client 1 asks server 2 to set /x = 1',
      'Client 1 loses its connection to server 2: its write may or may not be committed',
      '3 proposes 1.1: /x = 1',
      '3 commits 1.1: 1 and 3 (2 of 3, a quorum) have it on disk',
    ]);
  });

  it('of many by one command shares lines: the start, the progress, the end', () => {
    const writes = Array.from({ length: 100 }, (_, index) => write(`/x${index}`, index + 1));
    expect(narrated([many('/x', 100)], ...writes)).toEqual([
      'Client 1 starts writing 100 values through server 2 (/x0 to /x99), 2 at a time',
      '3 has committed 10 transactions of epoch 1 so far, up to 1.10',
      '3 has committed 100 transactions of epoch 1 so far, up to 1.100',
      "Server 2 has answered all 100 writes of client 1 (server's zxid 1.100)",
    ]);
  });

  it('by the next of two such commands ends the next, even with the same paths', () => {
    const writes = (from: number) => [0, 1, 2, 3].map((index) => write(`/x${index}`, from + index));
    const lines = narrated([many('/x', 4), many('/x', 4)], ...writes(1), ...writes(5));
    expect(lines.filter((line) => line.includes('has answered all'))).toEqual([
      "Server 2 has answered all 4 writes of client 1 (server's zxid 1.4)",
      "Server 2 has answered all 4 writes of client 1 (server's zxid 1.8)",
    ]);
  });

  it('after a command that failed in the middle has lines of its own', () => {
    const fails = rowOf('clientFails', CLIENT, { kind: 'clientFails', server: 2, reason: 'connectionLoss' });
    const lines = narrated([many('/x', 9)], write('/x0', 1), [fails], write('/x1', 2, 5_000));
    expect(lines).toContain('Client 1 asks server 2 to set /x1 = 1');
  });
});

describe('a read', () => {
  it('is one line: the answer has the question in it', () => {
    const read = { server: 2, cxid: 1, operation: { type: 'get', path: '/x' } };
    const rows = [
      rowOf('clientAsks', CLIENT, { kind: 'clientAsks', ...read }),
      rowOf('clientAnswered', CLIENT, {
        kind: 'clientAnswered',
        ...read,
        zxid: makeZxid(1, 2),
        value: 'old',
      }),
    ];
    expect(narrated(rows)).toEqual(["Client 1 hears from server 2: /x = old (server's zxid 1.2)"]);
  });
});

describe('a truncated log', () => {
  const cut = rowOf('truncated', 1, {
    kind: 'truncated',
    zxid: makeZxid(1, 1),
    removed: [makeZxid(1, 2), makeZxid(1, 3)],
  });

  const proposed = rowOf('proposed', LEADER, {
    kind: 'proposed',
    record: recordOf(makeZxid(1, 2), 0, { type: 'createSession', session: '0x1' }),
    epoch: 1,
  });

  it('loses what was never committed, and the line says so', () => {
    expect(narrated([proposed, cut])).toEqual([
      '1 truncates 1.2 and 1.3 from its log: they were never committed, and no client has seen them',
    ]);
  });

  it('may lose what was committed before the run: the line does not say that it was never committed', () => {
    const received = { kind: 'syncReceived', leader: LEADER, mode: 'TRUNC', zxid: makeZxid(1, 1) };
    expect(narrated([rowOf('syncReceived', 1, received), cut])).toEqual([
      '1 truncates 1.2 and 1.3 from its log',
    ]);
  });

  it('that loses committed transactions is reported as such', () => {
    expect(narrated(write('/x', 2), [cut]).at(-1)).toBe(
      '1 truncates 1.2 and 1.3 from its log, although 1.2 had been committed',
    );
  });

  it('that loses a part of an established history is reported as such', () => {
    const active = { kind: 'leaderEstablished', epoch: 2, voters: [3, 1], historyLength: 3, tookMs: 1 };
    const row = rowOf('leaderEstablished', LEADER, { ...active, zxid: makeZxid(1, 3) });
    expect(narrated([row, cut]).at(-1)).toBe(
      '1 truncates 1.2 and 1.3 from its log, although 1.2 and 1.3 had been committed',
    );
  });
});

describe('an event that a step of the story waits for', () => {
  const synced = (counter: number): TraceRow =>
    rowOf('logSynced', 1, { kind: 'logSynced', zxid: makeZxid(1, counter), count: 1 });
  const where = { zxid: makeZxid(1, 2) };
  const scenario = threeServers();
  const waiting: ResolvedScenario = {
    ...scenario,
    run: {
      ...scenario.run,
      steps: [
        {
          moment: { kind: 'when', observed: 'logSynced', us: 0, by: 1, where, nth: 2 },
          action: { do: 'fault', fault: { kind: 'kill', process: 1 } },
        },
      ],
    },
  };

  it('has a line, and similar events before and after it have none', () => {
    expect(keySentences(waiting, [synced(2), synced(1)])).toEqual([]);
    expect(keySentences(waiting, [synced(2), synced(1), synced(2), synced(2)])).toEqual([
      '1 has flushed its log up to 1.2',
    ]);
  });
});

describe('servers that start', () => {
  const starts = (...servers: readonly number[]): readonly TraceRow[] => [
    ...servers.map((server) => rowOf('start', server, { incarnation: 1 })),
    ...servers.map((server) =>
      rowOf('roundStarted', server, {
        kind: 'roundStarted',
        round: 1,
        vote: { leader: server, zxid: 0, peerEpoch: 0 },
      }),
    ),
  ];

  it('at once and alike share a line', () => {
    expect(narrated(starts(1, 2, 3))).toEqual([
      '1, 2 and 3 start: round 1, each votes for itself (epoch 0, zxid 0.0)',
    ]);
  });

  it('are a range if they are many neighbours', () => {
    const five = threeServers({
      servers: [1, 2, 3, 4, 5].map((id) => ({ id, role: 'participant' as const })),
    });
    expect(keySentences(five, starts(1, 2, 3, 4, 5))).toEqual([
      '1 to 5 start: round 1, each votes for itself (epoch 0, zxid 0.0)',
    ]);
    expect(keySentences(five, starts(1, 2, 4, 5))).toEqual([
      '1, 2, 4 and 5 start: round 1, each votes for itself (epoch 0, zxid 0.0)',
    ]);
  });

  it('with other data, or in another role, have their own', () => {
    for (const server of [{ disk: { zxid: makeZxid(0, 1) } }, { role: 'observer' as const }]) {
      expect(keySentences(threeServers({}, server), starts(1, 2, 3))).toHaveLength(2);
    }
  });

  it('again, after a kill, have their own', () => {
    const again = [rowOf('kill', 1, {}), ...starts(1)];
    expect(narrated(starts(1, 2, 3), again).at(-1)).toBe(
      '1 restarts: round 1, votes for itself (epoch 0, zxid 0.0)',
    );
  });
});

describe('a leader that gives up on a learner', () => {
  const dropped = (limit?: object) =>
    rowOf('learnerDropped', LEADER, { kind: 'learnerDropped', learner: 1, reason: 'readTimeout', limit });

  it('names the limit of its entry, and none if TCP has given up', () => {
    expect(narrated([dropped({ setting: 'syncLimit', ms: 2_500 }), dropped()])).toEqual([
      '3 drops 1: it has read nothing from 1 for 2.5s (syncLimit)',
      '3 drops 1: it has read nothing from 1 for too long',
    ]);
  });
});
