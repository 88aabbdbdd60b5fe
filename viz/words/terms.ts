/** Words of the protocol, each in one sentence: English. */
export const termsInEnglish = {
  sentences: {
    quorum:
      'More than half of the servers that vote. Nothing is decided or saved without a quorum, and any two quorums have a server in common.',
    epoch: 'The number of a leader’s term: each new leader begins a new epoch.',
    zxid: 'The number of a transaction: the epoch, then a counter. The larger zxid is newer.',
    round: 'The number of an election: votes of different rounds are not counted together.',
    session:
      'What connects a client to the ensemble. It survives a lost connection, and ends when the leader has heard nothing for the session timeout.',
    watch: 'A request to be informed when a znode changes. Most watches fire once.',
  },
  now: {
    quorum: (p: { needed: number; total: number }) => `Here: ${p.needed} of ${p.total}.`,
    epoch: (p: { epoch: number }) => `Now: epoch ${p.epoch}.`,
    zxid: (p: { zxid: string }) => `Now: ${p.zxid}, in the picture beside the epoch of a server.`,
    round: (p: { round: number }) => `Now: round ${p.round}.`,
  },
  show: (p: { tab: string }) => `Show in: ${p.tab}`,
};

export type Term = keyof (typeof termsInEnglish)['sentences'];
