/** The entry of the thread in which a module of the user runs. */
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { runInThisContext } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import type { Main } from '../../../clients/program/programRun.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { tellError } from '../../../scenarios/text/mistakes/tellError.ts';
import { checkOptions } from '../../../scenarios/run/options.ts';
import type { Subject } from '../../../search/subject.ts';
import { InvariantSubject } from '../../../search/subjects/invariants.ts';
import { searchedStory } from '../../files/changes.ts';
import type { Place } from '../../files/files.ts';
import type { Bundle } from '../../live/programs/bundle.ts';
import { BUNDLE_NAME, placedIn, placesInBundle } from '../../live/programs/places.ts';
import { type OwnProgram, placeOf, playOwn } from '../../live/programs/playOwn.ts';
import { endText } from '../../live/programs/programResult.ts';
import { scopes } from '../../live/programs/programScope.ts';
import { programStory, untilOf } from '../../live/programs/programStory.ts';
import { InputError } from '../../terminal/errors.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { faultOf, shrinkFailure } from '../fuzzChunk.ts';
import { importMetaOf } from '../../live/programs/importMeta.ts';
import {
  type CodeTask,
  type Description,
  type InvariantRun,
  type Printed,
  PULSE,
  type ThreadMessage,
} from './codeTask.ts';
import type { Calling } from '../../../scenarios/run/claims/calls.ts';
import { requiredClaims, stated } from '../../../scenarios/run/claims/stated.ts';
import { type Exports, invariantIn, otherExport } from './exported.ts';
import { addedTo, invariantRules, objectionsToFiles, storiesOf, withoutCode } from './invariant.ts';
import { captureOutput, noteState } from './threadState.ts';
import { overCases } from '../../../search/subjects/cases.ts';
import { readClosuresWith } from '../../../scenarios/run/claims/source/closures.ts';
import { closureInNode } from './closures.ts';

readClosuresWith(closureInNode);

const { bundle, pulse } = workerData as { readonly bundle: Bundle; readonly pulse: Float64Array };
const { shown: path } = bundle;
const placeIn = placesInBundle(bundle);
const send = (message: ThreadMessage): void => parentPort?.postMessage(message, []);

function onTurn(atUs: number | null): void {
  pulse[PULSE.turns] = (pulse[PULSE.turns] ?? 0) + 1;
  pulse[PULSE.atUs] = atUs ?? -1;
}

/** An endless loop that prints would fill the memory of the other thread. */
const PRINTS_IN_TURN_MAX = 10_000;
const printing = { isOn: false, turn: 0, count: 0 };

function print(printed: Printed): void {
  if (!printing.isOn || scopes.getStore()?.isOver() === true) return;
  if (printing.turn !== pulse[PULSE.turns]) [printing.turn, printing.count] = [pulse[PULSE.turns] ?? 0, 0];
  if (++printing.count <= PRINTS_IN_TURN_MAX) send(printed);
  else if (printing.count === PRINTS_IN_TURN_MAX + 1) send({ type: 'stdout', text: '…\n' });
}

captureOutput(print);

/** Of the run that is under way, or was the last. */
let fail = (_error: unknown): void => {};
process.on('uncaughtException', (error) => fail(error));
// A run has a listener of its own. What a finished run has left behind must not end the thread.
process.on('unhandledRejection', () => {});

const nodeRequire = createRequire(bundle.path);
const ownModules = new Map<string, unknown>();
const required = Object.assign(
  (name: string): unknown => ownModules.get(name) ?? nodeRequire(name),
  nodeRequire,
);
let compiled:
  | ((require: unknown, deliver: (exports: Exports) => void, metaOf: typeof importMetaOf) => Promise<void>)
  | undefined;
let restore: (() => void) | undefined;

/** Runs the module again, without the globals and the modules that its last run has left. */
async function freshExports(): Promise<Exports> {
  fail = scopes.getStore()?.fail ?? fail;
  restore ??= noteState(nodeRequire.cache);
  restore();
  compiled ??= runInThisContext(
    `(async (require, __zablabExports, __zablabMetaOf) => {${bundle.code}\n})`,
    BUNDLE_NAME,
  ) as NonNullable<typeof compiled>;
  let exports: Exports = {};
  await compiled(
    required,
    (all) => {
      exports = all;
    },
    importMetaOf,
  );
  // CommonJS that a compiler has made of a module.
  const inner = exports.default as { readonly __esModule?: unknown } | null | undefined;
  return inner?.__esModule === true ? inner : exports;
}

const program: OwnProgram = {
  shown: path,
  placeIn,
  onTurn,
  async load() {
    const exports = await freshExports();
    const { default: exported, until } = exports;
    if (invariantIn(exports, path) !== null)
      throw new InputError({ id: 'invariant.notProgram', params: { path } });
    if (typeof exported !== 'function') throw new InputError({ id: 'wrong.programExport', params: { path } });
    const main: Main = async (client) => {
      const result: unknown = await (exported as Main)(client);
      if (Number(process.exitCode ?? 0) !== 0) throw new Error(`process.exitCode = ${process.exitCode}`);
      return result;
    };
    return { main, untilUs: untilOf(until, 'until') };
  },
};

/** Loads the module as a run does. */
async function loadedExports(): Promise<Exports> {
  let exports: Exports = {};
  const load = async () => {
    exports = await freshExports();
    return { main: () => {}, untilUs: null };
  };
  const result = await playOwn(
    { ...program, load },
    { story: programStory({ servers: '1' }), purpose: 'shrink' },
  );
  if (result.end.type === 'finished') return exports;
  throw new InputError({ id: 'wrong.programLoad', params: { path, why: endText(result, 'en') } });
}

function described(exports: Exports): Description {
  const { default: exported, seeds = ['1'] } = exports;
  const claim = invariantIn(exports, path);
  if (claim !== null) {
    checkOptions(path, claim, invariantRules, ['story', ...requiredClaims(claim, true, path)]);
    const place: Required<Pick<Place, 'directory' | 'usedFiles'>> = {
      directory: dirname(bundle.path),
      usedFiles: [],
    };
    const stories = storiesOf(claim.story, place);
    const files = place.usedFiles.map((file) => file.path);
    return { kind: 'invariant', ...stories, files, added: addedTo(claim) };
  }
  const source = typeof exported === 'function' ? String(exported) : null;
  if (source === null || /^class\b/.test(source)) return otherExport(exported);
  if (
    !Array.isArray(seeds) ||
    seeds.length === 0 ||
    !seeds.every((seed) => typeof seed === 'string' && seed !== '')
  )
    throw new InputError({ id: 'wrong.programSeeds', params: { path } });
  const hasParameter = !/^[^(=]*\(\s*\)/.test(source) || /\barguments\b|\[native code\]/.test(source);
  return { kind: 'program', seeds: seeds as string[], hasParameter };
}

const supervised: Calling = (code) => {
  onTurn(0);
  try {
    return code();
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const told = (language: Language): string =>
      oneLine(error instanceof ScenarioError ? tellError(error, language) : error.message);
    const params = {
      place: placedIn(path, placeOf(error, placeIn)),
      why: { en: told('en'), 'zh-CN': told('zh-CN') },
    };
    throw new InputError({ id: 'wrong.invariant', params });
  } finally {
    onTurn(null);
  }
};

const invariants = new Map<string, Subject>();

async function newInvariant({ changes, added }: InvariantRun): Promise<Subject> {
  const exports = await loadedExports();
  const about = described(exports);
  const claim = invariantIn(exports, path);
  if (about.kind !== 'invariant' || claim === null)
    throw new InputError({ id: 'wrong.otherCode', params: { path } });
  return overCases(about, (own) => {
    const story = searchedStory(own, changes);
    const objections = objectionsToFiles(about, story);
    return new InvariantSubject(story, stated(path, claim, story, supervised).properties, {
      ...added,
      objections,
    });
  });
}

async function answer(task: CodeTask): Promise<unknown> {
  for (const name of bundle.ownImports.filter((one) => !ownModules.has(one)))
    ownModules.set(
      name,
      await import(name).catch((error: Error) => {
        throw new InputError({ id: 'wrong.programLoad', params: { path, why: oneLine(error.message) } });
      }),
    );
  printing.isOn = task.type === 'program' && task.prints;
  if (task.type === 'describe') return described(await loadedExports());
  if (task.type === 'program')
    return await playOwn(program, task.request, (atUs, news) => print({ type: 'news', atUs, news }));
  const key = JSON.stringify([task.changes, task.added]);
  const invariant = invariants.get(key) ?? (await newInvariant(task));
  invariants.set(key, invariant);
  if (task.does === 'play') return await invariant.play(task.drawn);
  if (task.does === 'shrink') return await shrinkFailure(task, invariant);
  const exhibit = await invariant.exhibit(task.drawn, task.property);
  return exhibit && withoutCode(exhibit);
}

parentPort?.on('message', (task: CodeTask) => {
  void answer(task)
    .then((value) => send({ type: 'done', value }))
    .catch((error: unknown) => send({ type: 'error', error: faultOf(0, error) }));
});
