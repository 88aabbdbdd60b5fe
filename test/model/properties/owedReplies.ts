/** Mistakes that leave a request unanswered, or that carry out one which must be refused. */
import { begin, type brokenGuards, story, write } from './brokenGuards.ts';

const ANSWERED = 'a request is answered';

const creates = (at: string, through: number, more = {}) => ({
  at,
  create: { path: '/x', through, by: 1, ...more },
  optional: true,
});

export const owedReplies: typeof brokenGuards = [
  [
    story({}, [begin, creates('1s', 1), { at: '2s', sync: { through: 1, client: 2 } }], {
      until: '30s',
    }),
    {
      'drops the answer to a sync': [
        ANSWERED,
        'protocol/learning/packetsFromLeader.ts',
        'return «onSync(self, out)»',
        'undefined',
      ],
    },
  ],
  [
    story({}, [begin, write('1s')], { until: '30s' }),
    {
      'commits nothing in its epoch': [
        ANSWERED,
        'protocol/leading/commit.ts',
        'if («!mayCommit(self, role)») return;\n  const { outstanding',
        'true',
      ],
    },
  ],
  [
    story({ tickTime: 2_000, syncLimit: 5 }, [
      begin,
      creates('1s', 1),
      { at: '2s', delay: [1, 3], latency: '1s', for: '10ms' },
      { at: '2s', set: { path: '/x', data: 'old', through: 1, by: 1 }, optional: true },
      { at: '2.1s', set: { path: '/x', data: 'new', through: 2, by: 1 } },
    ]),
    {
      'takes a write of a session that has moved': [
        'unrefused',
        'server/sessions/leaderSessions.ts',
        "refusalOf(self, session, owner, out) ?? (isLate ? 'SESSIONMOVED' : null)",
        'null',
      ],
    },
  ],
  [
    story({ localSessionsEnabled: true }, [begin, creates('1s', 3, { ephemeral: true })]),
    {
      'upgrades a session although it must not': [
        'replies match the reference',
        'server/sessions/localSessions.ts',
        '!self.config.localSessionsUpgradingEnabled',
        'false',
      ],
    },
  ],
  [
    story({ leaderServes: false }, [begin, creates('1s', 3)]),
    {
      'serves as a leader although it must not': [
        'leaderServes',
        'server/serving.ts',
        'config.leaderServes',
        'true',
      ],
    },
  ],
  [
    story({ servers: 4, observers: [4] }, [begin]),
    {
      'an observer does not store its epoch': [
        'history is synced before the ACK of NEWLEADER',
        'protocol/synchronization/newLeader.ts',
        "isOn(self.config, 'forget-current-epoch')",
        "self.role.kind === 'observing'",
      ],
    },
  ],
  [
    story({ servers: [{ id: 1, zxid: '0.4294967293' }], standalone: true }, [
      begin,
      ...['0s', '0s', '0s', '100ms'].map((at) => write(at, 1)),
      { at: '1s', restart: 1 },
      write('2s', 1),
    ]),
    {
      'a standalone server reads epoch files after its counter has overflowed': [
        'staysDown',
        'protocol/boot.ts',
        '=> «!config.isStandalone»',
        'true',
      ],
    },
  ],
];
