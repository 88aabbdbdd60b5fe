/** No password is printed, however the address of Redis is written or misplaced, and none is copied from a zoo.cfg. */
import { expect, it } from 'vitest';
import { redisAddress } from '../../cli/search/queue/address.ts';
import { readConfiguration } from '../../apps/diagnose/configuration/readConfiguration.ts';
import { zablab } from './terminal.ts';

it.each([
  ['redis://:se/cret@db:1/3', 'redis://:se%2Fcret@db:1/3', 'redis://:PASSWORD@db:1/3'],
  ['redis://ann:100%secret@db', 'redis://ann:100%25secret@db', 'redis://ann:PASSWORD@db'],
  ['rediss://:se%40cret@[::1]:2', 'rediss://:se%40cret@[::1]:2', 'rediss://:PASSWORD@[::1]:2'],
  ['redis://:se@cr#t?@db', 'redis://:se%40cr%23t%3F@db', 'redis://:PASSWORD@db'],
  ['redis://secret@db', 'redis://:secret@db', 'redis://:PASSWORD@db'],
  ['redis://db?password=secret', 'redis://:secret@db?password=secret', 'redis://:PASSWORD@db'],
  ['redis://db:6379/', 'redis://db:6379', 'redis://db:6379'],
])('%s', (typed, url, shown) => {
  expect(redisAddress(typed, {})).toMatchObject({ url, shown });
  expect(redisAddress(undefined, { ZABLAB_QUEUE: typed })).toMatchObject({ url, shown });
});

it.each([
  'worker --queue http://:secret@db',
  'worker --queue :secret@db:6379',
  'worker --queue redis://:secret',
  'worker redis://:se/secret@db',
  'worker --queu=redis://:secret@db',
  'worker --workers=redis://:secret@db',
  'fuzz redis://ann:secret@db',
  'fuzz redis://db?password=secret',
  'redis://:secret@db',
])('%s is refused without it', async (line) => {
  const { code, out, err } = await zablab(line.split(' '));
  expect(code).toBe(2);
  expect(out + err).not.toContain('secret');
});

it.each([
  'ssl.keyStore.password=hunter2',
  'ssl.quorum.trustStore.password hunter2',
  '# ssl.keyStore.password : hunter2',
  'ssl.keyStore.password=hun\\\n  hunter2',
])('a story made from a zoo.cfg has no "%s"', (line) => {
  const text = `${line}\ntickTime=500\ndataDir=/data\nclientPort=2181\n`;
  const { ensemble } = readConfiguration([{ name: 'zoo.cfg', text }], () => null);
  expect(JSON.stringify(ensemble)).not.toContain('hun');
  expect(JSON.stringify(ensemble)).toContain('tickTime=500');
});
