/** Words of the panel Why: English. */
export const whyInEnglish = {
  happened: 'What happened',
  atThisRow: 'now',
  lastEvent: 'last event',
  why: 'Why',
  causes: 'Causes, latest first',
  comesFrom: {
    beginning: 'The run starts here.',
    story: 'This is a step of the story; nothing in the run caused it.',
    request: 'This event follows from a request of a client.',
    expectation: 'No event caused this entry: here the run is compared with what the story expects.',
  },
  loading: 'Loading …',
  next: 'Next',
  nextKey: 'Next key moment',
  nextOf: (p: { server: number }) => `Next key moment of server ${p.server}`,
  waiting: 'Why servers do not serve',
  nothingNext: 'The run ends here.',
  backOf: (p: { name: string }) => `${p.name}: previous event`,
  onOf: (p: { name: string }) => `${p.name}: next event`,
  alongMessage: 'Other end of this message',
  moments: 'Key moments',
  earlierMoments: (p: { count: number }) => `${p.count} earlier`,
  laterMoments: (p: { count: number }) => `${p.count} later`,

  // What decided a comparison of two votes.
  decidedBy: {
    round: 'The round is compared first: votes of different rounds are not counted together.',
    peerEpoch: 'The later epoch wins. Zxid and server id are not compared.',
    zxid: 'The epochs are equal, so the later zxid wins. Server ids are not compared.',
    sid: 'Epoch and zxid are equal, so the larger server id wins. Ids only break ties.',
    weight0: 'No server may vote for a server with weight 0.',
    none: 'Epoch, zxid and id are equal: it is the same vote.',
  },

  // How a learner is brought up to date.
  syncRule: {
    equal: 'Both are at the same zxid, so nothing needs to be sent.',
    peerAhead: 'The learner has transactions after the leader’s last commit, and must remove them.',
    inCommittedLog: 'The committed log in the leader’s memory has everything that the learner needs.',
    onDisk:
      'The learner needs transactions that are no longer in the leader’s memory, but the leader’s log on disk has them.',
    otherEpoch:
      'The learner’s zxid is within the range of the committed log but not in it, and the next transaction is from another epoch. The leader sends a snapshot.',
    gap: 'There is a gap between the log on disk and the committed log in memory. The leader sends a snapshot.',
    damaged: 'The log on disk is damaged. The leader sends a snapshot.',
    tooOld:
      'The learner is behind the committed log, and the log on disk is too short or may not be used. The leader sends a snapshot.',
    promoted:
      'The learner is an observer that is about to become a voter. It would not log a DIFF in time, so the leader sends a snapshot.',
    requested:
      'The learner cannot truncate transactions that came in a snapshot, so it has asked for a new snapshot.',
    epochOnly:
      'The learner’s zxid is the start of an epoch that is later than the leader’s last commit. There is no transaction to remove, so the leader sends a snapshot.',
  },
  syncBounds: 'What was compared',
  peerZxid: (p: { learner: number }) => `last zxid of ${p.learner}`,
  committedLog: 'committed log',
  bounds: (p: { from: string; to: string }) => `${p.from} to ${p.to}`,
  lastProcessed: 'last zxid of the leader',

  // Why did 3 win?
  whyDidWin: (p: { leader: number }) => `Why did ${p.leader} win?`,
  tellMe: 'Show the answer',
  guessFirst: 'Guess who leads',
};
