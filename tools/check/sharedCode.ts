/**
 * The properties and the safety argument judge the rules of the protocol, so they must not call them: a mistake in shared code would be in the
 * verdict too. They may import types, and the names below. `model/index.ts` passes on many modules, so this rule is about names and not paths.
 */
import { posix } from 'node:path';

const JUDGES = /^(model\/properties|search\/argument)\//;
/** The code of servers. `model/client/outcomes` and `model/client/faults` only record what has happened to clients. */
const JUDGED = /^model\/(?!properties\/|client\/(outcomes|faults)\/|safetySteps\.ts$)/;

const HARMLESS = {
  'encodings and hashes': `epochOf counterOf makeZxid zxidAsPair bytesOf textOf snapshotFile byZxid recordOf priorRecord emptyTree statOf
    changedZnode hexOf extended isSameHash toggled plus contentHashOf sessionHash znodeHash isOwnSession`,
  'readers of a field or of the kind of a value': `asServer isStandalone znodesOf queueOf clientsOf connectionsFrom configFilesOn heardUs
    answersUntilTick unacknowledgedSinceUs elapsedMs isInError hasBadAddress isStoppedByDamage isOfClient isLag`,
  'what a release, a setting or a bug switches on': `isOn isAnyInjected isEarlier settingsOf serviceRulesOf stepsOf keepsFiles keepsSessions`,
  'bookkeeping of the simulator, which no server uses': 'backersOf firstNeeded forgetTree hasTree',
};
const allowed = new Set(Object.values(HARMLESS).flatMap((names) => names.split(/\s+/)));

const isConstant = (name: string): boolean => /^[A-Z][A-Z_]+$/.test(name);

/** Group 1 is what is imported or passed on, and group 2 the path. */
const IMPORT = /^(?:import|export) (?!type )(\{[^}]*\}|\*(?: as \w+)?) from '(\.[^']*)'/gm;

/** @returns A line for each name of the servers' code that a file imports and must not. */
export function sharedCodeIn(path: string, source: string): readonly string[] {
  if (!JUDGES.test(path)) return [];
  return [...source.matchAll(IMPORT)].flatMap(([, clause = '', specifier = '']) => {
    const target = posix.join(posix.dirname(path), specifier);
    if (!JUDGED.test(target)) return [];
    return clause
      .replaceAll(/[{}]/g, '')
      .split(',')
      .map((name) => name.trim().replace(/ as \w+$/, ''))
      .filter((name) => name !== '' && !name.startsWith('type ') && !isConstant(name) && !allowed.has(name))
      .map((name) => `${path} -> ${name} of ${target}: a check shares no deciding code with the rules`);
  });
}
