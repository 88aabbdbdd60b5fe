zablab: 1 #                                         the version of the format
name: everything #                                  else the name of the file
title: { en: Everything, zh-CN: 样样俱全 } #          or one text for both languages
asks: What do all the steps look like?
source: docs/stories.md
ensemble:
  servers: [1, 2, { id: 3, log: '3.1-3.7' }, 4, 5, 6] # or how many; log: what is on its disk before the story begins
  observers: [6]
  tickTime: 2000 #                                  ms; ZooKeeper's settings keep their names and units
  release: 3.9.5
  variants: [] #                                    bugs and mistakes, switched on: half-is-a-quorum, say
network:
  latency: 1ms..3ms #                               2ms, {exponential: 2ms, atLeast: 1ms}, {heavyTailed: 1ms}, {bimodal: …}
  links: [{ from: 1, to: 2, latency: 10ms }] #      single links, one direction
disk: { append: 20us, sync: 2ms..5ms }
seed: a word or two #                               1 to 64 characters
steps:
  # Each step has one moment:
  - { at: 0s, start: [1, 2, 3], apart: 100ms } #    a time; `apart`: one after another
  - { then: 1s, start: [4, 5, 6] } #                this long after the step before
  - { every: 1s, from: 3s, times: 2, delay: [1, 2], latency: 20ms } # an interval
  - { after: 2nd learnerActive by 3, wait: 1ms, read: { path: /x, through: 3 } } # an event, `wait` after it
  - { when: { event: stateChanged, to: LEADING, by: 3 }, wait: 2s, pause: 4, for: 1s } # the same, field by field

  # And one verb. A server goes by its id or by what it is then: leader, a follower, an observer, a server, the last to sync.
  - { at: 6s, cut: [1, 2], ways: one } #            what 1 sends to 2; without `ways`, both
  - { at: 6s, heal: [1, 2] }
  - { at: 7s, partition: [[1, 2, 3], [3, 4, 5, 6]], for: 200ms } # who stands on two sides is a bridge; `for`: then it ends
  - { at: 8s, bridge: 3, for: 100ms } #             two halves, and 3 sees both
  - { at: 8.2s, ring: [1, 2, 3, 4, 5], for: 100ms } # each sees its two neighbours
  - { at: 8.4s, majoritiesRing: all, for: 100ms } # each sees a majority, and each another one
  - { at: 8.6s, flap: [1, 3], down: 10ms, up: 20ms, for: 200ms }
  - { at: 9s, heal: all }
  - { at: 9s, delay: [1, 2], latency: normal } #    the network's own again
  - { at: 9s, reset: [1, 2] }
  - { at: 9s, clock: 4, rate: 1.5, jump: -2s } #    its clock: half as fast again, and two seconds back
  - { at: 10s, pause: 4 }
  - { at: 10.1s, resume: all }
  - { at: 11s, behind: 2, clock: 4, rate: 1 } #     behind two events of that very instant

  # What clients ask for. They are numbered from 1; without `client` it is client 1.
  - { at: 20s, write: { path: /x, value: '1', through: leader } }
  - { at: 20s, write: { path: /y, value: '2', through: 1, client: 2, count: 20, window: 5 } }
  - { at: 20.5s, open: { through: a follower, client: 3 } } # a session that stays open
  - { at: 21s, sync: { through: 1, client: 3, session: kept } } # `own`, the default: a session for this step alone
  - { at: 21.5s, close: { through: 1, client: 3 } }
  - { at: 22s, hold: [leader, 1], message: { type: commit }, as: late, for: 1s } # the next such message, and what is behind it
  - { at: 22.5s, letGo: late }

  # Disks.
  - { at: 23s, slowDisk: 2, latency: 50ms, operations: [sync], for: 1s }
  - { at: 24s, kill: 6 } #                          what it wrote stays
  - { at: 24.1s, flipByte: 6, of: { record: 0 } } # the last of its log; { cell: currentEpoch }, { file: snapshot.0 }
  - { at: 24.1s, failDisk: 6, operations: [append], failures: 1 } # the next one; without `failures`, all
  - { at: 24.2s, repairDisk: 6 }
  - { at: 24.2s, fillDisk: 6 }
  - { at: 24.3s, freeDisk: 6 }
  - { at: 24.4s, loseDisk: 6 } #                    an empty one in its place
  - { at: 25s, restart: 6, release: 3.5.9, startup: 100ms } # how it is started, from now on
  - { at: 26s, powerOff: a follower, unsynced: torn } # what was not synced: lost, prefix or torn
  - { at: 28s, settle: all } #                      or ids: all that troubles them ends, no other server reaches them, no event is waited for
  - { at: 29s, expect: { leader: any, text: Somebody leads } }
decisions: ['1→3 PROPOSAL #2: 40ms', 'disk 2 sync #5: 30ms'] # what chance decides, where that matters
expect: #                                           the same, at the end
  - { established: any }
  - { value: { at: 1, path: /x, is: '1' } }
  - { answered: [/x, /y19] }
breaks: [] #                                        properties that this story is expected to break, such as leadership uniqueness
until: 40s #                                        else five seconds after the last step
