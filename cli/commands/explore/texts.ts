/** Texts that only `zablab explore` prints. */
import { count, grouped, list } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'explore.heading': (p: { story: string; limits: readonly string[] }) =>
    `Every order from the end of ${p.story}${p.limits.length === 0 ? '' : `, ${p.limits.join(', ')}`}`,
  'explore.size': (p: { states: number; steps: number; depth: number }) =>
    `${grouped(p.states)} states, ${grouped(p.steps)} steps between them, up to ${p.depth} deep`,
  'explore.progress': (p: { states: number; depth: number; waiting: number }) =>
    `${grouped(p.states)} states, ${p.depth} deep, ${grouped(p.waiting)} queued`,
  'explore.symmetry': (p: { servers: readonly number[] }) =>
    `servers ${p.servers.join(', ')} are interchangeable: states that differ only by swapping them count once`,
  'explore.complete': () => 'complete for this bound: no property is violated',
  'explore.noCase': () =>
    'no property had anything to check in any order: raise --bound, or begin earlier with --until',
  'explore.noVerdict': (p: { why: string }) => `no verdict: ${p.why}`,
  'explore.incomplete': (p: { states: number; isInterrupted: boolean }) =>
    `not complete: no violation in the first ${grouped(p.states)} states, and the others are unknown (${p.isInterrupted ? 'the search was interrupted' : '--states sets the limit'})`,
  'explore.found': (p: { property: string; steps: number; isShortest: boolean }) =>
    p.isShortest
      ? `"${p.property}" is violated after ${count(p.steps, 'step')} (the shortest path)`
      : `"${p.property}" is violated after ${count(p.steps, 'step')} (a shorter path may exist)`,
  'left.label': () => 'left out',
  'left.steps': (p: { steps: number }) =>
    `${count(p.steps, 'later step')} of the story ("zablab run" takes all steps)`,
  'left.expectations': () => 'the expectations of the story, in other orders than its own',
  'left.progress': (p: { names: string }) => `liveness properties are not checked: ${p.names}`,
  'left.notExercised': (p: { count: number }) =>
    `${count(p.count, 'property', 'properties')} that had nothing to check (--detail lists all)`,
  'left.faults': (p: { notTried: readonly string[] }) =>
    `${p.notTried.length === 0 ? '' : `${list(p.notTried, 'en')} (0 in --bound), and `}all other kinds of faults`,
  'left.requests': (p: { path: string | null }) =>
    p.path === null ? 'new requests of clients' : `new requests other than writes to ${p.path}`,
  'left.timeouts': () => 'timeouts that expire while a message or a disk operation can still complete',
  'left.time': (p: { within: string }) => `all that comes more than ${p.within} after the end of the story`,
  'explore.noCapsule': () => 'no capsule: latencies alone do not force this order in a normal run',
  'explore.bound': (p: { found: string; known: readonly string[]; most: number }) =>
    `--bound: expected NAME=NUMBER with ${p.known.join(', ')} and numbers up to ${p.most}, found "${p.found}"`,
  'explore.otherSearch': (p: { path: string }) =>
    `--save ${p.path}: the file holds no search with this story, bound and version of zablab`,
  'explore.damagedSearch': (p: { path: string }) =>
    `--save ${p.path}: the saved search is damaged; delete the file to search from the beginning`,
  'explore.otherBuild': (p: { path: string; builds: readonly (string | null)[] }) =>
    `warning: another build of the model (${p.builds.map((build) => build ?? 'not recorded').join(', ')}) has searched the states in ${p.path}; if the rest has no violation, this build searches all states again`,
};

export const exploreMessage = messagesOf(english, chinese);
