/** A rollout has no verdict if it changes a key that the model neither simulates nor knows to be harmless. */
import { isMembershipKey } from '../../../model/configuration/zooCfg/members.ts';
import { readProperties } from '../../../model/configuration/zooCfg/properties.ts';
import { readerOf } from '../../../model/configuration/zooCfg/propertyNames.ts';
import { isSettingKey, settingRows } from '../../../model/configuration/zooCfg/settings.ts';
import { releaseAsked } from '../../../model/nearestRelease.ts';
import { say } from '../../text/message.ts';
import type { ScenarioWarning } from '../../text/mistakes/scenarioError.ts';
import { inEachLanguage } from '../../text/translated.ts';
import type { AuthoredZooCfg } from '../authored/authoredEnsemble.ts';
import type { Scenario } from '../authored/scenario.ts';
import { asWritten } from '../origin.ts';
import { isLocalKey, judgeValue } from './keyValues.ts';
import type { Objection } from './resolved.ts';

/** The model has one disk for each server, wherever its file puts the folders. */
export const FOLDER_KEYS: readonly string[] = ['dataDir', 'dataLogDir'];

function isSimulated(key: string): boolean {
  if (isSettingKey(key)) return 'isFollowed' in settingRows[key] && !FOLDER_KEYS.includes(key);
  return (
    key === 'version' || key === 'extendedTypesEnabled' || isMembershipKey(key) || readerOf(key) === 'model'
  );
}

type Values = ReadonlyMap<string, string>;
export type Texts = Partial<Pick<AuthoredZooCfg, 'zooCfg' | 'myid' | 'release'>>;

/** The clients and probes of a story find a server by its id, so they would not notice that its port has moved. */
function clientPortIn(written: Values): string | undefined {
  const ofLines = new Set(
    written
      .entries()
      .flatMap(([key, line]) =>
        key.startsWith('server.') ? (/^[^;]*;[^;]*?(\d+)(?:;|$)/.exec(line)?.slice(1) ?? []) : [],
      ),
  );
  return written.get('clientPort') ?? (ofLines.size === 1 ? [...ofLines][0] : undefined);
}

/** `sslQuorum=False` says as much as no line, and `dataDir=/data/` as `dataDir=/data`. */
function valuesIn(text: string, release: string): Values {
  const written = new Map(readProperties(text).list.map(({ key, value }) => [key.trim(), value.trim()]));
  const all = new Map<string, string>();
  for (const [key, value] of written) {
    const plain = value.replace(/^(?:true|false)$/i, (word) => word.toLowerCase()).replace(/(?<=.)\/+$/, '');
    const isDefault = isSettingKey(key) && plain === String(settingRows[key].byDefault);
    const isHarmless = isLocalKey(key) && judgeValue(key, written, release) === 'accepted';
    if (!isDefault && !isSimulated(key) && !isHarmless) all.set(key, plain);
  }
  const port = clientPortIn(written);
  if (port !== undefined) all.set('clientPort', port);
  if (all.get('dataLogDir') === all.get('dataDir')) all.delete('dataLogDir');
  return all;
}

const byServer = ({ zooCfg = '', myid = [], release }: Texts) =>
  [zooCfg].flat().map((text, at) => ({
    id: typeof zooCfg === 'string' ? null : Number(myid[at]),
    values: valuesIn(text, releaseAsked(release)),
  }));

/** @returns Such keys that a server gets with another value. A new server may have its own where the others have theirs. */
export function changedKeys(before: Texts, after: Texts): readonly string[] {
  const old = byServer(before);
  const keys = byServer(after).flatMap(({ id, values }) => {
    const own = old.filter((one) => one.id === id || id === null);
    const others = (own.length > 0 ? own : old).map((one) => one.values);
    const isChanged = (key: string): boolean => {
      // The key has a harmless value, or none.
      if (isLocalKey(key) && !values.has(key)) return false;
      const earlier = new Set(others.map((one) => one.get(key)));
      if (key === 'clientPort' && (!values.has(key) || earlier.has(undefined))) return false;
      return own.length > 0 || earlier.size === 1 ? earlier.size > 1 || !earlier.has(values.get(key)) : false;
    };
    return [values, ...others].flatMap((one) => [...one.keys()].filter(isChanged));
  });
  // An ensemble without a file does not say where its data are.
  return [...new Set(keys)].filter((key) => before.zooCfg !== undefined || !FOLDER_KEYS.includes(key));
}

/** @returns Those of the texts in its steps. Files are compared where they are read, since a story keeps only a part of them. */
export function changedInSteps({ ensemble, steps }: Scenario): readonly string[] {
  let current: Texts = ensemble;
  const keys = steps.flatMap((step) => {
    const { zooCfg, release = current.release } = step as Pick<Texts, 'release'> & { zooCfg?: unknown };
    if (typeof zooCfg !== 'string' && release === current.release) return [];
    const server = 'start' in step ? step.start : 'restart' in step ? step.restart : null;
    const own =
      typeof server === 'number'
        ? { zooCfg: [String(zooCfg)], myid: [String(server)] }
        : { zooCfg: String(zooCfg) };
    // Another release may refuse a value that stays as it is.
    current = { ...(typeof zooCfg === 'string' ? own : current), ...(release && { release }) };
    return 'zooCfgFile' in asWritten(step) ? [] : changedKeys(ensemble, current);
  });
  return [...new Set(keys)];
}

export const isListedIn = (notSimulated: Scenario['notSimulated'], key: string): boolean =>
  (notSimulated ?? []).some((name) =>
    name.endsWith('*') ? key.startsWith(name.slice(0, -1)) : name === key,
  );

/** @returns Why the story has no verdict, and a note about the keys that it lists under `notSimulated`. */
export function judgeKeys(
  changed: readonly string[],
  { notSimulated, steps }: Pick<Scenario, 'notSimulated' | 'steps'>,
) {
  const isListed = (key: string): boolean => isListedIn(notSimulated, key);
  // Such a story says what becomes of the data.
  const losesData = steps.some((step) => 'loseDisk' in step || Reflect.get(step, 'emptyDisk') === true);
  const open = changed.filter((key) => !(losesData && FOLDER_KEYS.includes(key)));
  const [keys, listed] = [open.filter((key) => !isListed(key)), open.filter(isListed)];
  const text = inEachLanguage((language) => say({ id: 'site.notSimulated', params: { keys } }, language));
  const objections: readonly Objection[] =
    keys.length === 0 ? [] : [{ kind: 'finding', name: 'notSimulated', outcome: 'missed', text }];
  const problem = { id: 'warning.notSimulated', params: { keys: listed } } as const;
  const warnings: readonly ScenarioWarning[] =
    listed.length === 0 ? [] : [{ path: ['notSimulated'], within: null, problem }];
  return { objections, warnings };
}
