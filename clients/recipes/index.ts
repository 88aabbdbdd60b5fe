/** Locks, queues and more, for any client that has the methods of `RecipeClient`. */
export { closeBarrier, enterTogether, leaveTogether, openBarrier, passBarrier } from './barrier.ts';
export { ensure, type RecipeClient } from './client.ts';
export { Agreed, AtMostOne, Fenced, OnlyOnce, Together } from './conditions.ts';
export { changeConfiguration, configurationOf } from './configuration.ts';
export { becomeLeader, type Leadership } from './election.ts';
export { joinGroup, membersOf } from './group.ts';
export { newId } from './ids.ts';
export { doAsMaster } from './jobMaster.ts';
export { acquireLock, type Lock } from './lock.ts';
export { type Name, ownName } from './name.ts';
export { put, take } from './queue.ts';
export { acquireReadLock, acquireWriteLock } from './readWriteLock.ts';
export { acquireSimpleLock } from './simpleLock.ts';
export { joinQueue, type SynchronousQueue } from './synchronousQueue.ts';
export { askSites, decide, vote } from './twoPhaseCommit.ts';
