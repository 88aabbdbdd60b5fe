/** A simulated server as the recorder saw a real one: by four-letter words, and in its files. */
import { membershipText, type Server, type ZabStored, type Zxid, zxidAsHex } from '../../../model/index.ts';
import type { OwnZooCfg } from '../../../model/configuration/configuration.ts';
import { configFilesOn, dynamicFileName } from '../../../model/protocol/membership/files.ts';
import { type DiskContents, equalValues } from '../../../sim/index.ts';
import type { Keyed } from '../../../scenarios/story/shape/typed.ts';

/** @param zooCfg - The one that was written last. */
export function shownDisk(disk: DiskContents<ZabStored>, zooCfg: OwnZooCfg | undefined): Keyed {
  const { dynamic, next } = configFilesOn(disk);
  const named = dynamic !== null && equalValues(dynamic.source, zooCfg) ? dynamic.membership : null;
  const sorted = (lines: string): readonly string[] => lines.split('\n').sort();
  return {
    acceptedEpoch: disk.cells['acceptedEpoch'] ?? null,
    currentEpoch: disk.cells['currentEpoch'] ?? null,
    dynamicFile: named === null ? null : dynamicFileName(named),
    dynamic:
      named === null
        ? null
        : sorted(membershipText(named))
            .filter((line) => !line.startsWith('version'))
            .join('\n'),
    next: next === null ? null : sorted(membershipText(next.membership)).join('\n'),
  };
}

export const logHas = ({ log }: DiskContents<ZabStored>, zxid: Zxid): boolean =>
  log.toArray(0).some((one) => typeof one === 'object' && one.type === 'stored' && one.record.zxid === zxid);

/** @param mode - That of `LiveEnsemble`. */
export function shownProcess({ service, database, config }: Readonly<Server>, mode: string): Keyed {
  const zxid = zxidAsHex(database.lastProcessedZxid);
  if (service.isReadOnly) return { mode: 'read-only', zxid };
  return mode === 'looking'
    ? { mode: 'not-serving' }
    : { mode, zxid, config: membershipText(config.membership) };
}
