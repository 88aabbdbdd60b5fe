/** The variants of znodes, sessions and watches. */
import type { VariantRecord } from './record.ts';

export const ofSessions = {
  'ZOOKEEPER-1208': {
    title: 'a closing session can still create ephemerals',
    sentence:
      'A leader accepts requests of a session whose end it has already proposed, so an ephemeral znode created then is never deleted.',
    history: { seenIn: '3.3.3', fixed: ['3.3.4', '3.4.0'] },
    profile: 'sessions',
    breaks: [
      'no ephemeral outlives its session',
      'replies match the reference',
      'events match the reference',
    ],
  },
  'ZOOKEEPER-1367': {
    title: 'sessions are missed during synchronisation',
    sentence:
      'A follower does not track the sessions that it learns of while it synchronises, so as leader it never expires them.',
    history: { seenIn: '3.3.3', fixed: ['3.3.5', '3.4.3', '3.5.0'] },
    profile: 'sessions',
    breaks: ['replay', 'equal trees'],
  },
  'ZOOKEEPER-1412': {
    title: 'answers to reads have no zxid',
    sentence:
      'A server answers a read with zxid −1, so the client does not learn how new the state is that it has seen.',
    history: { seenIn: '3.3.0', fixed: ['3.3.5', '3.4.4', '3.5.0'] },
    profile: 'sessions',
    breaks: ['answers are current'],
  },
  'ZOOKEEPER-1496': {
    title: 'an expired session comes back',
    sentence:
      'If a session expires before the leader has applied its creation, applying the creation opens the session again. The expired session can then create ephemeral znodes.',
    history: { seenIn: '3.2.0', fixed: ['3.4.4', '3.5.0'] },
    profile: 'sessions',
    breaks: ['no ephemeral outlives its session'],
  },
  'ZOOKEEPER-3125': {
    title: 'a replayed delete skips the parent',
    sentence:
      "A restarting server replays a delete, but its snapshot already lacks the znode. The server then does not update the parent's pzxid (the zxid of the last change to the parent's children).",
    history: { seenIn: '3.4.7', fixed: ['3.5.5', '3.6.0'] },
    profile: 'sessions',
    breaks: ['replay', 'equal trees'],
  },
  'ZOOKEEPER-3145': {
    title: 'the end of a session does not list its ephemerals',
    sentence:
      'The transaction that ends a session does not list its ephemeral znodes, so a server whose snapshot already lacks these znodes does not update their parents when it replays the transaction.',
    history: { seenIn: '3.1.0', fixed: ['3.6.0'] },
    profile: 'sessions',
    breaks: ['replay', 'equal trees'],
  },
  'replay-one-more': {
    title: 'the last transaction of a snapshot is replayed',
    sentence:
      'A server that loads a snapshot replays its log from the zxid of that snapshot, instead of the next one.',
    history: { seenIn: '3.0.0', fixed: ['3.3.3', '3.4.0'] },
    ids: [882],
    profile: 'sessions',
    harmless: 'Replaying a transaction that the snapshot already has changes nothing.',
  },
  'learners-expire': {
    title: 'learners expire sessions',
    sentence:
      'A learner expires every session whose client has not contacted that learner, even if the client is active on another server.',
    profile: 'sessions',
    breaks: ['only a leader expires sessions', 'no assertion fails'],
  },
  'local-sync': {
    title: 'sync does not ask the leader',
    sentence: 'A learner answers a sync like a read, without asking its leader.',
    profile: 'sessions',
    breaks: ['answers are current'],
  },
  'clock-of-each-server': {
    title: 'each server uses its own clock for znode times',
    sentence: "Each server writes the time of its own clock into a znode, instead of the leader's.",
    profile: 'sessions',
    breaks: [
      'replay',
      'equal trees',
      'replies match the reference',
      'history consistency',
      'restart preserves acknowledged state',
      'integrity',
    ],
  },
  'expiry-outlives-role': {
    title: 'a former leader keeps expiring sessions',
    sentence: 'A leader that has stepped down keeps expiring sessions.',
    profile: 'sessions',
    breaks: [
      'only a leader expires sessions',
      'a new leader restarts each session timeout',
      'timeouts are kept',
    ],
  },
  'sessions-not-taken-over': {
    title: 'a new leader does not expire old sessions',
    sentence: 'A new leader does not track the sessions in its tree until it hears from a client.',
    profile: 'sessions',
    breaks: ['a new leader restarts each session timeout', 'a silent session expires'],
  },
  'timeouts-not-restarted': {
    title: 'a new leader expires sessions early',
    sentence:
      'A new leader counts the silence of each session from the start of its own process, not from when it began to lead.',
    profile: 'sessions',
    breaks: ['a new leader restarts each session timeout'],
  },
  'ignore-zxid-seen': {
    title: 'clients that have seen more are accepted',
    sentence: 'A server accepts a client that has seen a newer state than its own.',
    profile: 'sessions',
    breaks: ['no client sees an older state'],
  },
  'answer-before-event': {
    title: 'replies overtake watch events',
    sentence: 'A server answers a write before it sends the events that the write causes.',
    profile: 'sessions',
    breaks: ['events match the reference', 'an event comes before the data'],
  },
  'watch-gap': {
    title: 'a watch misses what changed before it was set again',
    sentence:
      'When a client reconnects and sets its watches again, the server does not report the changes that the client has missed.',
    profile: 'sessions',
    breaks: ['a watch fires', 'events match the reference', 'an event comes before the data'],
  },
  'version-of-applied-znode': {
    title: 'setData ignores pending versions',
    sentence:
      'A leader compares the version of a setData with the applied znode and not with pending changes, so two writes that expect the same version both succeed.',
    profile: 'sessions',
    breaks: ['replies match the reference', 'events match the reference'],
  },
  'multi-not-undone': {
    title: 'a failed multi is not undone',
    sentence:
      'A server applies the parts of a multi that come before the one that is refused, although the client gets an error.',
    profile: 'sessions',
    breaks: ['events match the reference', 'replies match the reference'],
  },
  'first-touch-only': {
    title: 'a ping renews only one session',
    sentence:
      'A leader renews only the first of the sessions that a learner reports, so the sessions of live clients expire.',
    profile: 'sessions',
    breaks: ['a live session does not expire'],
  },
  'ephemerals-not-indexed': {
    title: 'a loaded snapshot has no index of ephemerals',
    sentence:
      'A server does not index the ephemeral znodes of a fuzzy snapshot. If it later leads, it does not delete them when their session ends.',
    profile: 'sessions',
    breaks: ['replay', 'the tree is kept in order', 'no ephemeral outlives its session'],
  },
  'watch-fires-again': {
    title: 'a one-time watch stays after its event',
    sentence: 'A server keeps a one-time watch that has fired, and reports later changes too.',
    profile: 'sessions',
    breaks: ['events match the reference'],
  },
  'moved-session-writes': {
    title: 'a leader accepts writes from the former server of a session',
    sentence:
      'After a client has moved, the leader still accepts its write from the old server. That write can take effect after a later one.',
    profile: 'sessions',
    breaks: ['writes keep their client order'],
  },
  'returned-session-writes': {
    title: 'an old write takes effect when its client returns',
    sentence:
      'A leader checks which server a session belongs to only when it prepares a write. If the client has moved away and back by then, a delayed write takes effect after a later one.',
    isOpen: true,
    profile: 'sessions',
    breaks: ['writes keep their client order'],
  },
  'ended-session-resumes': {
    title: 'a client can resume a session that has ended',
    sentence: 'A leader tells a returning client that its session is open, although it has expired.',
    profile: 'sessions',
    breaks: ['a session resumes if it is open'],
  },
  'child-lost-in-replay': {
    title: 'a restart can lose a child of its parent',
    sentence:
      'A server starts from a snapshot that was written while transactions were being applied. Afterwards a znode can exist although its parent does not list it as a child.',
    history: { introduced: ['3.8.5', '3.9.4'] },
    isOpen: true,
    profile: 'sessions',
    breaks: ['replay', 'equal trees'],
  },
} as const satisfies Record<string, VariantRecord>;
