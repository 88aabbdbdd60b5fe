/** Texts of `zablab conform`: English. */
import { count } from '../../scenarios/index.ts';

export const conformInEnglish = {
  'wrong.recordingForgotten': () =>
    'missing recording: give a file with one JSON object per line, gzipped or not, such as elections.ndjson.gz',
  'wrong.gzip': (p: { path: string }) => `${p.path}:1:1: this gzip file is damaged or incomplete`,
  'conform.heading': () => 'release 3.8.0, seeds 0 to 255',
  'conform.serviceHeading': (p: { isOfSessions: boolean }) =>
    `release 3.8.0 with Debian's read check of watch events, ${p.isOfSessions ? 'on a standalone server, a leader or a follower, as recorded' : 'on a standalone server and through a follower'}`,
  'conform.throughFollower': (p: { field: string }) => `${p.field} (through a follower)`,
  'conform.progress': (p: { done: number; cases: number }) => `${p.done} of ${count(p.cases, 'case')}`,
  'conform.difference': (p: { field: string; recorded: string; simulated: string }) =>
    `${p.field}: recorded ${p.recorded}, simulated ${p.simulated}`,
  'conform.serviceVerdict': (p: { sequences: number; steps: number; agreeing: number }) =>
    `${count(p.sequences, 'sequence')}, ${count(p.steps, 'step')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
  'conform.verdict': (p: { cases: number; agreeing: number }) =>
    `${count(p.cases, 'case')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
};
