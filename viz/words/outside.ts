/** Words about votes of servers that have decided: English. */
export const outsideInEnglish = {
  help: 'Votes of FOLLOWING and LEADING servers, from any round. A server that joins late follows their leader once a quorum of them agrees and the leader itself confirms that it leads.',
  columns: {
    server: 'Received by',
    from: 'From',
    state: 'Its state',
    leader: 'Follows',
    round: 'Round',
    zxid: 'zxid',
    peerEpoch: 'peerEpoch',
  },
  none: 'None in this election.',
};
