/** What decides whether a server starts from its files: the rules of its release, and its settings. */
import type { EnsembleConfig } from '../../../model/configuration/configuration.ts';
import { FRAME_BYTES_MAX } from '../../../model/configuration/processSettings.ts';
import { type NamedRelease, releaseAsked, releaseMeant } from '../../../model/nearestRelease.ts';
import { rulesOf } from '../../../model/bugs/ownRules.ts';
import type { ReleaseRules } from '../../../model/release.ts';
import { readableBytes } from '../../../model/server/sessions/limits.ts';
import { serviceRulesOf } from '../../../model/znodes/requests/serviceRules.ts';

export interface StartRules
  extends Pick<
    ReleaseRules,
    | 'readsSuffixes'
    | 'snapshotSeals'
    | 'adoptsEpochTmp'
    | 'honoursEpochMark'
    | 'deletesEmptyLog'
    | 'checksFolders'
    | 'gapsRefused'
  > {
  /** As it was asked for, modelled or not. */
  readonly release: string;
  /** Whether logs without a snapshot are refused. */
  readonly needsSnapshot: boolean;
  /** A standalone server reads neither `myid` nor epochs. */
  readonly isStandalone: boolean;
  /** The longest record or znode that is read. */
  readonly bytesMax: number;
  /** The types of transactions that the release can read. */
  readonly types: ReadonlySet<number>;
}

/** Sessions, errors, create, delete, setData, setACL and multi. Source: `SerializeUtils.deserializeTxn`. */
const OLD_TYPES = [-11, -10, -1, 1, 2, 5, 7, 14];
const NEWER_TYPES = [
  ['create2', 15],
  ['reconfig', 16],
  ['createContainer', 19],
  ['deleteContainer', 20],
  ['createTTL', 21],
] as const;

export function startRulesOf(
  named: NamedRelease | undefined,
  settings: Partial<Pick<EnsembleConfig, 'snapshotTrustEmpty' | 'juteMaxBuffer' | 'standalone'>> = {},
): StartRules {
  const [release, modelled] = [releaseAsked(named), releaseMeant(named)];
  const rules = rulesOf(modelled);
  const { unknown } = serviceRulesOf(modelled);
  return {
    release,
    readsSuffixes: rules.readsSuffixes,
    snapshotSeals: rules.snapshotSeals,
    adoptsEpochTmp: rules.adoptsEpochTmp,
    honoursEpochMark: rules.honoursEpochMark,
    deletesEmptyLog: rules.deletesEmptyLog,
    checksFolders: rules.checksFolders,
    gapsRefused: rules.gapsRefused,
    needsSnapshot:
      rules.startsWithSnapshot && !(settings.snapshotTrustEmpty === true && rules.knowsTrustEmpty),
    isStandalone: settings.standalone === true,
    bytesMax: readableBytes(rulesOf(modelled), settings.juteMaxBuffer ?? FRAME_BYTES_MAX),
    types: new Set([
      ...OLD_TYPES,
      ...NEWER_TYPES.flatMap(([request, type]) => (unknown.includes(request) ? [] : type)),
    ]),
  };
}
