/** The steps of the argument that ZAB is safe, in its order. `docs/guides/zab.md` teaches them, and `search/argument` finds the one that is false in a run. */
export const safetySteps = [
  'commit', // Nothing is applied or answered before its commit.
  'quorum', // A leader decides with a quorum.
  'overlap', // Two quorums share a server.
  'once', // An epoch is promised once.
  'promise', // After a promise, no older leader gets an ACK.
  'synced', // What is acknowledged is on disk.
  'kept', // What is committed stays.
  'reported', // A leader is told the true epoch and zxid.
  'newest', // The newest history of a quorum leads.
  'history', // An epoch and a zxid come with their history.
  'synchronisation', // A learner gets the history of its leader.
  'replay', // Equal histories give equal trees.
  // The assumptions.
  'disk', // A disk keeps what it has synced.
  'zxid', // Each transaction gets a new, higher zxid.
] as const;

export type SafetyStep = (typeof safetySteps)[number];

/**
 * What a property protects: a step of the argument, or its conclusion (`safety`: all servers have one history, and it has each committed write);
 * `progress`; a guarantee to `clients`; or only that the model does what `zookeeper` does.
 */
export type Protected = SafetyStep | 'safety' | 'progress' | 'clients' | 'zookeeper';

export const isSafetyStep = (name: string): name is SafetyStep => safetySteps.some((step) => step === name);
