/** What a campaign searches, as plain data for threads and queues, and the subject that each of them makes of it. */
import { Console } from 'node:console';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { Writable } from 'node:stream';
import type { FuzzOptions, Scenario } from '../../scenarios/index.ts';
import {
  type ClientsOptions,
  clientsSubject,
  type PlayMain,
  profileSubject,
} from '../../scenarios/search/programs/builtIn.ts';
import type { Subject } from '../../scenarios/search/subject.ts';
import { storySubject } from '../../scenarios/search/subjects/stories.ts';
import type { Changes } from '../files/changes.ts';
import type { Program } from '../live/programs/loadProgram.ts';
import { playProgram } from '../live/programs/playProgram.ts';
import { InputError } from '../terminal/errors.ts';

/** A module of the user: a program or an invariant. */
interface CodeOptions {
  readonly code: Program;
  /** Of its file. A worker on another machine must have the same. */
  readonly hash: string;
  readonly changes: Changes;
}

export type SubjectOptions =
  | FuzzOptions
  | (ClientsOptions & { readonly profile: 'clients' })
  | { readonly story: Scenario }
  | CodeOptions;

const hashOf = (path: string): string =>
  createHash('sha256').update(readFileSync(path)).digest('hex').slice(0, 16);

export const codeOptions = ({ shown, path }: Program, changes: Changes): CodeOptions => ({
  code: { shown, path },
  hash: hashOf(path),
  changes,
});

/** zablab's own programs wait for nothing but clients. */
const playMain: PlayMain = async (main, story, options) => {
  const { end, ...played } = await playProgram(null, main, story, options);
  return { ...played, end: end.type === 'outside' ? { type: 'endless' } : end };
};

let last: { readonly key: string; readonly subject: Promise<Subject> } | null = null;

/** A thread gets many tasks about one subject. @throws InputError about a file of the user. */
export function subjectOf(options: SubjectOptions): Promise<Subject> {
  const key = JSON.stringify(options);
  if (last?.key !== key) last = { key, subject: newSubject(options) };
  return last.subject;
}

async function newSubject(options: SubjectOptions): Promise<Subject> {
  if ('story' in options) return storySubject(options.story);
  if ('profile' in options)
    return options.profile === 'clients'
      ? clientsSubject(options, playMain)
      : profileSubject(options, playMain);
  const { code, hash, changes } = options;
  const path = [code.path, resolve(code.shown)].find((one) => existsSync(one) && hashOf(one) === hash);
  if (path === undefined) throw new InputError({ id: 'wrong.otherCode', params: { path: code.shown } });
  return await (await import('./codeSubject.ts')).codeSubject({ ...code, path }, changes);
}

/** A program would print in each of thousands of runs. */
export const silentConsole = (): Console =>
  new Console(new Writable({ write: (_chunk, _encoding, done) => done() }));

export async function quietly<Result>(work: () => Promise<Result>): Promise<Result> {
  const { console: own } = globalThis;
  globalThis.console = silentConsole();
  try {
    return await work();
  } finally {
    globalThis.console = own;
  }
}
