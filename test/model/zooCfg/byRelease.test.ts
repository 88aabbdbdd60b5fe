/** Each release reads `zoo.cfg` with its own parser. */
import { expect, it } from 'vitest';
import { lineText } from '../../../model/configuration/membership.ts';
import { readZooCfg } from '../../../model/configuration/zooCfg/index.ts';
import type { Release } from '../../../model/release.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { given } from '../../support/given.ts';
import { oneOf, oneOfThree, threeServers } from './texts.ts';

const read = (release: Release, ...lines: readonly string[]) =>
  readZooCfg({ ...oneOfThree(...lines), release });
const idsOf = (problems: readonly { readonly id: string }[]) =>
  problems.map(({ id }) => id.replace('zooCfg.', ''));

it.each<[string, Release, Release]>([
  ['syncEnabled=x', '3.4.5', '3.4.6'],
  ['quorum.cnxn.threads.size=x', '3.4.9', '3.4.14'],
  ['standaloneEnabled=x', '3.4.14', '3.5.5'],
  ['reconfigEnabled=x', '3.4.14', '3.5.5'],
  ['dynamicConfigFile=/zoo.cfg.dynamic', '3.4.14', '3.5.5'],
  ['secureClientPortAddress=zoo1', '3.4.14', '3.5.5'],
  ['jvm.pause.monitor=yes', '3.5.9', '3.5.10'],
  ['observerMasterPort=x', '3.5.10', '3.6.2'],
  ['multiAddress.reachabilityCheckTimeoutMs=x', '3.5.10', '3.6.2'],
  ['oraclePath=/oracle', '3.7.2', '3.8.0'],
])('%s is ignored by %s, and read by %s', (line, older, newer) => {
  const { errors, warnings } = read(older, line);
  expect([errors, idsOf(warnings)]).toEqual([[], ['keyOfLaterRelease']]);
  expect(idsOf(read(newer, line).warnings)).not.toContain('keyOfLaterRelease');
});

it.each<[string, Release, readonly string[]]>([
  ['sslQuorum=yes', '3.6.4', []],
  ['sslQuorum=yes', '3.7.2', ['notABoolean']],
  ['reconfigEnabled=yes', '3.5.9', ['notABoolean']],
  ['electionAlg=0', '3.5.10', ['outsideModel']],
  ['electionAlg=0', '3.6.2', ['electionAlg']],
  ['dataLogDir=x', '3.4.14', []],
  ['dataLogDir=x', '3.5.5', ['javaException']],
  ['autopurge.purgeInterval=30m', '3.9.5', ['notANumber']],
  ['autopurge.purgeInterval=30Ms', '3.10.0', ['notAnInterval']],
  ['autopurge.purgeInterval=1.5h', '3.10.0', ['notAnInterval']],
])('%s in %s has the errors %j', (line, release, errors) => {
  expect(idsOf(read(release, line).errors)).toEqual(errors);
});

it('a flag of an old release is false unless it says true', () => {
  expect(read('3.6.4', 'syncEnabled=yes').settings.syncEnabled).toBe(false);
});

it('one server of 3.4 runs alone, whatever standaloneEnabled says', () => {
  const files = oneOf(threeServers[0], 'standaloneEnabled=false');
  const kindIn = (release: Release) => readZooCfg({ ...files, release }).kind;
  expect([kindIn('3.4.14'), kindIn('3.5.5')]).toEqual(['standalone', 'quorum']);
});

it.each([
  ['2', 2],
  ['30m', 0.5],
  ['1800S', 0.5],
  ['900000ms', 0.25],
  ['24d', 576],
  ['25d', (25 * 86_400_000 - 2 ** 32) / 3_600_000],
])('3.10.0 purges each %s: %d hours', (value, hours) => {
  const { errors, settings } = read('3.10.0', `autopurge.purgeInterval=${value}`);
  expect([errors, settings.autopurgePurgeIntervalHours]).toEqual([[], hours]);
});

it.each([
  [';2182;2281', ';0.0.0.0:2182;0.0.0.0:2281'],
  [';;zoo4:2281', ';;zoo4:2281'],
  [';2182;2281;x', ';0.0.0.0:2182'],
])('only 3.10.0 takes a server that ends with %s', (ports, written) => {
  const line = `server.4=zoo4:2888:3888${ports}`;
  expect(lineText(given(read('3.10.0', line).servers[3]))).toBe(
    `server.4=zoo4:2888:3888:participant${written}`,
  );
  expect(idsOf(read('3.9.5', line).errors)).toEqual(['serverForm']);
});

it('the secure port of a line must be that of the file', () => {
  const errorsWith = (port: number) =>
    idsOf(read('3.10.0', 'server.1=zoo1:2888:3888;;2281', `secureClientPort=${port}`).errors);
  expect([errorsWith(2_281), errorsWith(2_282)]).toEqual([[], ['clientAddressDiffers']]);
});

it('an upgrade reads the file again', () => {
  const upgrade = (line: string, release: Release) =>
    resolveScenario({
      zablab: 3,
      ensemble: { zooCfg: given(oneOfThree(line).zooCfg), release: '3.4.14' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', restart: 1, release },
      ],
    });
  expect(() => upgrade('jvm.pause.monitor=yes', '3.5.9')).not.toThrow();
  expect(() => upgrade('jvm.pause.monitor=yes', '3.8.4')).toThrow('needs true or false');
  expect(upgrade('reconfigEnabled=true', '3.5.9').run.ensemble.reconfigEnabled).toBe(true);
});
