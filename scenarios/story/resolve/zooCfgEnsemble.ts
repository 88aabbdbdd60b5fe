/** The ensemble that the text of a `zoo.cfg` describes, with what is wrong or doubtful about it at its line and column. */
import { type EnsembleConfig, type EnsembleServer, releaseMeant } from '../../../model/index.ts';
import { isWildcard } from '../../../model/configuration/zooCfg/address.ts';
import {
  type FoundIn,
  type Place,
  readEnsemble,
  readZooCfg,
  type ServerFiles,
  sharedFiles,
  wholeZooCfgOf,
  type ZooCfgEnsemble,
  type ZooCfgError,
  type ZooCfgWarning,
} from '../../../model/configuration/zooCfg/index.ts';
import type { Mistake } from '../../text/mistakes/mistakes.ts';
import type { AuthoredEnsemble, AuthoredZooCfg } from '../authored/authoredEnsemble.ts';
import { originOf } from '../origin.ts';
import type { Scenario } from '../authored/scenario.ts';
import { surroundingsOf } from './resolveEnsemble.ts';
import type { ZooCfgReader } from './servers.ts';
import {
  type Path,
  type Position,
  ScenarioError,
  type ScenarioWarning,
} from '../../text/mistakes/scenarioError.ts';

export interface ReadZooCfg {
  readonly config: ZooCfgEnsemble;
  readonly warnings: readonly ScenarioWarning[];
}

/** An ensemble as the model wants it, and what is doubtful about its files. */
export interface ResolvedZooCfg {
  readonly config: EnsembleConfig;
  readonly warnings: readonly ScenarioWarning[];
}

/**
 * @param clients - How many the steps name.
 * @throws ScenarioError when the ensemble contradicts itself.
 */
export function resolveZooCfg(ensemble: AuthoredZooCfg, clients: number): ResolvedZooCfg {
  const surroundings = surroundingsOf(ensemble, clients);
  const { config, warnings } = readZooCfgOf(ensemble);
  const servers = config.servers.map(
    (server): EnsembleServer => ({ disk: FRESH, logicalClock: 0, ...server }),
  );
  return { config: { ...config, servers, addresses: addressesOf(ensemble), ...surroundings }, warnings };
}

/** A search resolves thousands of stories with the same files, and reading them takes longer than a short run. */
function keepingLast<Result>(read: (ensemble: AuthoredZooCfg) => Result): typeof read {
  let last: { readonly key: string; readonly result: Result } | undefined;
  return (ensemble) => {
    const key = JSON.stringify([ensemble.zooCfg, ensemble.myid, ensemble.release]);
    if (last?.key !== key) last = { key, result: read(ensemble) };
    return last.result;
  };
}

const addressesOf = /* @__PURE__ */ keepingLast((ensemble) => addressesIn(filesOf(ensemble)));

/** @returns The addresses of each server, from the first file that does not call it 0.0.0.0. */
function addressesIn(files: readonly ServerFiles[]): NonNullable<EnsembleConfig['addresses']> {
  const texts = [...new Map(files.map((file) => [file.zooCfg, file])).values()];
  const lines = texts.flatMap((file) => readZooCfg(file).servers);
  const named = lines.filter(({ addresses }) => !addresses.some(({ host }) => isWildcard(host)));
  return Object.fromEntries(
    [...named, ...lines].toReversed().map(({ id, addresses, client }) => [id, { addresses, client }]),
  );
}

const FRESH = { zxid: 0, currentEpoch: 0, acceptedEpoch: 0 } as const;

/** @throws ScenarioError for the first error that a server would stop at, or that the model does not know how to run. */
export const readZooCfgOf = /* @__PURE__ */ keepingLast(readFiles);

function readFiles(ensemble: AuthoredZooCfg): ReadZooCfg {
  for (const text of [ensemble.zooCfg].flat()) refuseName(text, ['ensemble', 'zooCfg']);
  const files = filesOf(ensemble);
  const wrong = wrongMyids(files);
  const reading = readEnsemble(
    files.map((file, index) => {
      const server = wrong.find((one) => one.index === index)?.server;
      return server === undefined ? file : { ...file, myid: String(server) };
    }),
    releaseMeant(ensemble.release),
  );
  const [error] = reading.errors;
  if (error !== undefined) {
    const { path, within } = placeOf(error, ensemble);
    throw new ScenarioError(path, problemOf(error), { within });
  }
  if (reading.ensemble === null) throw new TypeError('where no error is, there is an ensemble');
  const warnings = reading.warnings.map((warning) => ({
    ...placeOf(warning, ensemble),
    problem: problemOf(warning),
  }));
  if (wrong.length === 0) return { config: reading.ensemble, warnings };
  const servers = reading.ensemble.servers.map((server) => {
    const myid = wrong.find((one) => one.server === server.id)?.myid;
    return myid === undefined ? server : { ...server, myid };
  });
  const ofMyids = wrong.map(
    ({ index, ...params }): ScenarioWarning => ({
      path: ['ensemble', 'myid', index],
      within: null,
      problem: { id: 'error.wrongMyid', params },
    }),
  );
  return { config: { ...reading.ensemble, servers }, warnings: [...warnings, ...ofMyids] };
}

/** @throws ScenarioError for `zooCfg: new.cfg`, which is meant as `zooCfgFile`. */
function refuseName(text: string, path: Path): void {
  if (/^[^=\n#]*[./\\][^=\n]*$/.test(text.trim().slice(0, 4_096)))
    throw new ScenarioError(path, { id: 'error.zooCfgIsPath', params: {} });
}

interface WrongMyid {
  readonly index: number;
  /** The server of the list that this machine is meant to be. */
  readonly server: number;
  readonly myid: number;
}

/** A `myid` that is not listed, or that another machine has, belongs to the machine of a server that no `myid` names. */
function wrongMyids(files: readonly ServerFiles[]): readonly WrongMyid[] {
  const myids = files.map(({ myid }) => (/^\s*\d{1,9}\s*$/.test(myid ?? '') ? Number(myid) : null));
  if (files[0] === undefined || myids.includes(null)) return [];
  const listed = readZooCfg(files[0]).servers.map(({ id }) => id);
  const unnamed = listed.filter((id) => !myids.includes(id));
  if (unnamed.length === 0) return [];
  const ownerOf = (myid: number): number =>
    myids[listed.indexOf(myid)] === myid ? listed.indexOf(myid) : myids.indexOf(myid);
  const isListedBy = (file: ServerFiles, myid: number): boolean =>
    readZooCfg(file).servers.some(({ id }) => id === myid);
  return files.flatMap((file, index) => {
    const myid = myids[index] ?? 0;
    const server = ownerOf(myid) === index && isListedBy(file, myid) ? undefined : unnamed.shift();
    return server === undefined ? [] : [{ index, server, myid }];
  });
}

/** @throws ScenarioError where the texts are not one for each server. */
function filesOf({ zooCfg, myid, release: named }: AuthoredZooCfg): readonly ServerFiles[] {
  const release = releaseMeant(named);
  if (typeof zooCfg === 'string')
    return myid === undefined
      ? sharedFiles({ zooCfg, release })
      : myid.map((text) => ({ zooCfg, myid: text, release }));
  if (myid === undefined || myid.length !== zooCfg.length) {
    const params = { zooCfg: zooCfg.length, myid: myid?.length ?? 0 };
    throw new ScenarioError(['ensemble', 'zooCfg'], { id: 'error.myidForEach', params });
  }
  return zooCfg.map((text, index) => ({ zooCfg: text, myid: myid[index] ?? '', release }));
}

/**
 * @param warnings - Takes what is doubtful about a new file.
 * @returns What reads the `zoo.cfg` that a start brings.
 */
export const zooCfgReader =
  (ensemble: AuthoredEnsemble, config: EnsembleConfig, warnings: ScenarioWarning[]): ZooCfgReader =>
  (zooCfg, server, path, release = ensemble.release) => {
    const text = typeof zooCfg === 'string' ? zooCfg : textOf(ensemble, zooCfg, path);
    refuseName(text, path);
    const file = readZooCfg({ zooCfg: text, myid: String(server), release: releaseMeant(release) });
    const [error] = file.errors;
    if (error !== undefined) {
      const { line, column } = error;
      const within = typeof zooCfg === 'string' && error.file === 'zooCfg' ? { line, column } : null;
      throw new ScenarioError(path, problemOf(error), { within });
    }
    if (typeof zooCfg === 'string') {
      for (const { line, column, ...problem } of file.warnings)
        warnings.push({ path, within: { line, column }, problem: problemOf(problem as ZooCfgWarning) });
    }
    const {
      reconfigEnabled = false,
      standaloneEnabled = true,
      quorumListenOnAllIPs = false,
      electionPortBindRetry = 3,
      ...others
    } = wholeZooCfgOf(file, server);
    // These are named only where they differ from the ensemble, so that older stories keep their digests.
    const own = {
      ...others,
      ...(reconfigEnabled !== (config.reconfigEnabled ?? false) && { reconfigEnabled }),
      ...(standaloneEnabled !== (config.standaloneEnabled ?? true) && { standaloneEnabled }),
      ...(quorumListenOnAllIPs !== (config.quorumListenOnAllIPs ?? false) && { quorumListenOnAllIPs }),
      ...(electionPortBindRetry !== (config.electionPortBindRetry ?? 3) && { electionPortBindRetry }),
    };
    const known = [...config.servers.map(({ id }) => id), ...(ensemble.spare ?? [])];
    const stranger = own.servers?.find(({ id }) => !known.includes(id));
    if (stranger !== undefined)
      throw new ScenarioError(path, { id: 'error.listsStranger', params: { server: stranger.id } });
    return own;
  };

/** @throws ScenarioError if a step brings a release that refuses a value which the release before it has ignored or taken. */
export function checkFilesAtUpgrades({ ensemble, steps }: Pick<Scenario, 'ensemble' | 'steps'>): void {
  let texts = [ensemble.zooCfg ?? []].flat();
  for (const [at, step] of steps.entries()) {
    const zooCfg = 'zooCfg' in step ? step.zooCfg : undefined;
    const release = 'release' in step ? step.release : undefined;
    if (typeof zooCfg === 'string') texts = [zooCfg];
    if (release === undefined || zooCfg !== undefined) continue;
    const errors = texts.flatMap(
      (text) => readZooCfg({ zooCfg: text, release: releaseMeant(release) }).errors,
    );
    // Only the files with which a server starts come with its `myid` and its dynamic file.
    const error = errors.find(({ file, id }) => file === 'zooCfg' && id !== 'zooCfg.fileMissing');
    if (error !== undefined)
      throw new ScenarioError(['steps', originOf(step)?.index ?? at, 'release'], problemOf(error));
  }
}

/** @returns The text with which the story begins for a server. */
function textOf({ zooCfg, myid }: AuthoredEnsemble, server: number, path: Path): string {
  const index = myid?.findIndex((text) => Number(text) === server) ?? -1;
  const text = typeof zooCfg === 'string' ? zooCfg : zooCfg?.[index];
  if (text === undefined) throw new ScenarioError(path, { id: 'error.noZooCfgOf', params: { server } });
  return text;
}

// The ids of the two belong to one catalogue; only the place is not part of the message.
const problemOf = ({ id, params }: ZooCfgError | ZooCfgWarning): Mistake => ({ id, params }) as Mistake;

function placeOf(
  { file, line, column, readBy }: FoundIn<Place>,
  { zooCfg, myid }: AuthoredZooCfg,
): { readonly path: Path; readonly within: Position | null } {
  const index = readBy[0] ?? 0;
  if (file === 'myid' && myid !== undefined)
    return { path: ['ensemble', 'myid', index], within: { line, column } };
  const path = typeof zooCfg === 'string' ? ['ensemble', 'zooCfg'] : ['ensemble', 'zooCfg', index];
  return { path, within: file === 'zooCfg' ? { line, column } : null };
}
