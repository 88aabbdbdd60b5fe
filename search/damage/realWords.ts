/** What real servers cannot play, and where they may behave otherwise. */
import { EVENTS_MAX, type Obstacle, SERVERS_MAX } from '../../scenarios/run/real/obstacles.ts';
import type { Approximation } from '../../scenarios/run/real/approximations.ts';
import { count } from '../../scenarios/text/format.ts';

export const obstacles: Readonly<Record<Obstacle, string>> = {
  oldRelease: 'the test driver supports only releases from 3.6 on',
  mixedReleases: 'its servers have different releases',
  manyServers: `it has more than ${SERVERS_MAX} servers`,
  manyEvents: `it has more than ${count(EVENTS_MAX, 'event')}`,
  outsideClients: 'it is a recording of clients from outside',
  lostData: 'it loses a part of a disk, restores one, or has one that lies',
  hungThreads: 'it makes a thread hang',
  flippedBytes: 'it flips a byte in a snapshot or an epoch file',
  wrongAddresses: 'a server has a wrong id or address, or cannot resolve its own name',
  newAddress: 'a reconfig gives a server another address',
  rollover: 'it shortens the counter of an epoch',
  laterRound: 'a server begins in a later round of elections',
  undoneTruncation: 'a power failure takes back the truncation of a log',
  impliedSnapshot: 'a disk begins with a snapshot whose znodes are not given',
  randomSnapshots: 'it reaches snapCount, and real servers choose the moment of that snapshot at random',
  readOnly: 'it has servers in read-only mode',
  forcedExpiry: 'an "expire" step ends a session within the servers; let its client be silent instead',
  aclOfAddress: 'an ACL names an IP address, and real clients have other addresses than those of the model',
  localSessions: 'it has local sessions, and the model gives a "write" or a "read" a global one',
  connectionLimit: 'it reaches maxClientCnxns, which real servers here do not have',
  unusualRequest: 'a step is not one request of the client protocol',
};

export const approximations: Readonly<Record<Approximation, string>> = {
  unreadableLog:
    'a server that cannot read its log begins round after round, which changes the election of the others',
  hungLogWriter: 'a server whose log writer hangs does not leave its role',
  logFileOrder:
    'the files of a log are read in the order of their names, and one of the same name is overwritten',
  damagedLeaderLog: 'a leader of 3.5 with a damaged log can send a TRUNC instead of a snapshot',
  skippedLog: 'a server of 3.5.6 that has skipped its log replays it at its next start',
  newAddress: 'a server is reached only at the address that a reconfig gives it',
  binding: 'a server with a wrong id or address of its own binds its ports in another way',
  fixes: 'the fixes in this story do not exist, and without them the model does not fail like this',
};

export const realInEnglish = {
  unplayable: (all: readonly Obstacle[]) =>
    `cannot run on real servers: ${all.map((one) => obstacles[one]).join('; ')}`,
  approximate: (one: Approximation) => `Real servers may not do this. In ZooKeeper, ${approximations[one]}.`,
};
