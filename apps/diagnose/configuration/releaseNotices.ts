/** What one release refuses in files that another release takes. */
import { isEarlier } from '../../../model/releaseOrder.ts';
import { readProperties } from '../../../model/configuration/zooCfg/properties.ts';
import { type NamedRelease, releaseAsked, releaseMeant } from '../../../model/nearestRelease.ts';
import { rulesOf } from '../../../model/bugs/ownRules.ts';
import { judgeValue, kindOfKey } from '../../../scenarios/story/resolve/keyValues.ts';
import { type Notice, notice } from './notices.ts';
import type { SourcedLine } from './sourced.ts';

/** A value may be a secret, so no notice has it. */
function valueNotices(lines: readonly SourcedLine[], release: string): readonly Notice[] {
  const { list } = readProperties(lines.map(({ text }) => text.replaceAll(/[\r\n]/g, ' ')).join('\n'));
  const values = new Map(list.map(({ key, value }) => [key.trim(), value.trim()]));
  return list.flatMap(({ key: written, keyAt, value }) => {
    const key = written.trim();
    const verdict = judgeValue(key, values, release);
    if (verdict === 'accepted') return [];
    const params = { key, release, kind: kindOfKey(key) ?? 'outside', hasComment: value.includes('#') };
    const line = lines[keyAt.line - 1] ?? null;
    return verdict === 'refused'
      ? notice('failure', line, 'valueNotTaken', params)
      : notice('unsimulated', line, 'valueOpen', params);
  });
}

/** @returns The notices that hold for a release. */
export const holdingIn = (notices: readonly Notice[], release: NamedRelease | undefined): readonly Notice[] =>
  notices.flatMap(({ until, ...others }) =>
    until === undefined || isEarlier(releaseMeant(release), until) ? others : [],
  );

/** @param sources - The lines of each server. */
export function releaseNotices(
  sources: readonly (readonly SourcedLine[])[],
  release: NamedRelease | undefined,
): readonly Notice[] {
  // The model takes a client port in the list of each release.
  const withPort = sources.flat().find((line) => /^server\..*;/.test(line.text));
  const isRefused = withPort !== undefined && !rulesOf(releaseMeant(release)).knowsReconfig;
  return [
    ...(isRefused ? [notice('failure', withPort, 'portInOldList')] : []),
    ...sources.flatMap((lines) => valueNotices(lines, releaseAsked(release))),
  ];
}
