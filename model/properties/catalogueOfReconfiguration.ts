/** The part of `catalogue.ts` about changes of membership. */
export const ofReconfiguration = {
  'one configuration per version': {
    mood: 'always',
    sentence: 'A version stands for the same members on all servers.',
  },
  'configuration never goes back': {
    mood: 'always',
    sentence:
      "The version of a server's active configuration only rises, also across restarts, unless its zoo.cfg is written again.",
  },
  'configurations form a chain': {
    mood: 'always',
    sentence:
      'A configuration is first activated by a leader, as the successor of the newest one, after a quorum of each of the two has acknowledged it. With reconfiguration off, no server changes its members.',
  },
  'no leader under an older configuration': {
    mood: 'always',
    sentence:
      'Once a configuration is active on any server, no leader of that epoch or a later one is established under an older configuration.',
  },
  'a learner follows its configuration': {
    mood: 'always',
    sentence:
      "A learner that serves has activated its leader's configuration and each change that was committed during its synchronisation, and has the role that its configuration gives it.",
  },
  'one change at a time': {
    mood: 'always',
    sentence: 'A leader proposes a configuration only while no other is pending.',
  },
  'no commit after a hand-over': {
    mood: 'always',
    sentence: 'A leader that has designated its successor commits nothing more.',
  },
  'a change ends': {
    mood: 'eventually',
    sentence:
      'Once faults have ended, a leader with a pending configuration activates it or steps down in time.',
  },
} as const;
