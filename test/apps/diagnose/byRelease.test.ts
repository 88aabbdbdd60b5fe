/** What the same files mean to 3.9.5 and to 3.10.0. */
import { expect, it } from 'vitest';
import { readConfiguration } from '../../../apps/diagnose/configuration/readConfiguration.ts';
import { holdingIn } from '../../../apps/diagnose/configuration/releaseNotices.ts';
import { cfg } from './configurations.ts';

const listing = (ports: string): string =>
  cfg().replace('clientPort=2181', '').replaceAll(':3888', `:3888${ports}`);

it.each([
  [cfg('admin.serverPort=2888'), ['portTwice'], []],
  [cfg('admin.serverPort=2888\nadmin.enableServer=true'), ['portTwice'], ['portTwice']],
  [cfg('secureClientPort=2281'), ['secureWithoutNetty'], []],
  [listing(';2181;2281'), ['secureWithoutNetty'], []],
  [listing(';;2281'), ['secureWithoutNetty', 'secureOnly'], ['secureOnly']],
  [listing(';2888;2281'), ['secureWithoutNetty', 'portTwice'], ['portTwice']],
])('the notices of file %# depend on the release', (text, ...expected) => {
  const { notices } = readConfiguration([{ name: 'zoo.cfg', text }], () => null);
  const found = (['3.9.5', '3.10.0'] as const).map((release) => [
    ...new Set(holdingIn(notices, release).flatMap(({ kind, id }) => (kind === 'note' ? [] : id))),
  ]);
  expect(found).toEqual(expected);
});
