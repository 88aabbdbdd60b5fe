/** Texts of `zablab explore`: English. */
import { count, grouped } from '../../scenarios/index.ts';

export const exploreInEnglish = {
  'explore.heading': (p: { story: string; limits: readonly string[] }) =>
    `Every order from the end of ${p.story}${p.limits.length === 0 ? '' : `, ${p.limits.join(', ')}`}`,
  'explore.size': (p: { states: number; steps: number; depth: number }) =>
    `${grouped(p.states)} states, ${grouped(p.steps)} steps between them, up to ${p.depth} deep`,
  'explore.progress': (p: { states: number; depth: number; waiting: number; expected: number | null }) =>
    p.expected === null
      ? `${grouped(p.states)} states, ${p.depth} deep, ${grouped(p.waiting)} queued, less than 1 % done`
      : `${grouped(p.states)} of about ${grouped(p.expected)} states, ${p.depth} deep`,
  'explore.symmetry': (p: { servers: readonly number[] }) =>
    `servers ${p.servers.join(', ')} are interchangeable: states that differ only by swapping them count once`,
  'explore.complete': () => 'complete for this bound: no property is violated',
  'explore.incomplete': (p: { states: number; expected: number | null }) =>
    `not complete: by a rough estimate ${p.expected === null ? 'less than 1' : Math.min(99, Math.round((100 * p.states) / p.expected))} % is covered (--states sets the limit)`,
  'explore.found': (p: { property: string; steps: number; isShortest: boolean }) =>
    p.isShortest
      ? `"${p.property}" is violated after ${count(p.steps, 'step')} (the shortest path)`
      : `"${p.property}" is violated after ${count(p.steps, 'step')} (a shorter path may exist)`,
  'explore.noCapsule': () => 'no capsule: latencies alone do not force this order in a normal run',
  'explore.bound': (p: { found: string; known: readonly string[]; most: number }) =>
    `--bound: expected NAME=NUMBER with ${p.known.join(', ')} and numbers up to ${p.most}, found "${p.found}"`,
  'explore.otherSearch': (p: { path: string }) =>
    `--save ${p.path}: the file holds no search with this story, bound and version of zablab`,
  'explore.states': (p: { found: string; most: number }) =>
    `--states ${p.found}: expected a number from 1 to ${grouped(p.most)}`,
};
