/** The product has all that `documented.yaml` lists, and exports nothing else. */
import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { optionName } from '../../cli/arguments/declaration.ts';
import { commands } from '../../cli/commands/commandTable.ts';
import { searchOptions } from '../../cli/search/searchOptions.ts';
import { bugRecords, propertyCatalogue } from '../../model/index.ts';
import { bugStories, stories } from '../../scenarios/story/builtIn/stories.ts';
import { verbNames } from '../../scenarios/story/verbs/all.ts';
import { eventKinds } from '../../scenarios/story/words/events.ts';
import { messageTypes } from '../../scenarios/story/words/messages.ts';
import { exportsOf } from '../../tools/generate/docs/exported.ts';
import { folderWith } from '../cli/host.ts';
import { documented, inputs, missingFields } from './documented.ts';

const lacking = (listed: readonly string[], present: readonly string[] = []): readonly string[] =>
  listed.filter((name) => !present.includes(name));

describe('the exports', () => {
  const manifest = JSON.parse(readFileSync('package.json', 'utf8')) as {
    readonly exports: Readonly<Record<string, { readonly types?: string }>>;
  };
  const ofRunners = [...(documented.exports['zablab/test'] ?? []), 'invariant'];
  const listed: Readonly<Record<string, readonly string[]>> = {
    ...documented.exports,
    'zablab/scenarios': documented.exports['zablab'] ?? [],
    'zablab/vitest': ofRunners,
    'zablab/node-test': ofRunners,
  };
  const entries = Object.entries(manifest.exports).flatMap(([path, { types }]) =>
    types === undefined ? [] : [{ entry: path.replace('.', 'zablab'), types }],
  );

  it('have the listed entry points', () => {
    expect(entries.map(({ entry }) => entry).toSorted()).toEqual(Object.keys(listed).toSorted());
  });

  it.each(entries)(
    'of $entry are the listed ones, in its types and in its code',
    async ({ entry, types }) => {
      const declared = exportsOf(types.replace(/^\.\/dist\/(.*)\.d\.ts$/, '$1.ts'));
      expect(new Set(declared.map(({ name }) => name))).toEqual(new Set(listed[entry]));
      const values = declared.filter(({ declaration }) => !/^(?:interface|type) /.test(declaration));
      const loaded = (await import(entry)) as object;
      expect(new Set(Object.keys(loaded))).toEqual(new Set(values.map(({ name }) => name)));
    },
  );
});

it.each(Object.entries(documented.flags))('the command %s has its flags', (name, flags) => {
  const command = commands.find((candidate) => candidate.name === name);
  expect(lacking(flags, Object.keys(command?.options ?? {}).map(optionName))).toEqual([]);
});

const names: Readonly<Record<string, readonly string[]>> = {
  verbs: verbNames,
  events: eventKinds,
  messages: messageTypes,
  properties: Object.keys(propertyCatalogue),
  bugs: bugRecords.map(({ name }) => name),
  stories: [...stories, ...bugStories].map(({ name }) => name),
};

it.each(Object.entries(documented.names))('the %s have their names', (kind, listed) => {
  expect(lacking(listed, names[kind])).toEqual([]);
});

it.each(documented.profiles)('--profile takes %s', (name) => {
  expect(searchOptions.profile.read(name, '--profile')).toBe(name);
});

describe('the JSON', () => {
  const folder = folderWith(inputs);
  afterAll(() => folder.remove());

  it.each(Object.entries(documented.json))('of %s has its fields', async (line, fields) => {
    expect(await missingFields(line.split(' '), fields, folder.path)).toEqual([]);
  });

  it.each(Object.entries(documented.rareJson))('of rare runs has the fields of %s', (file, fields) => {
    expect(lacking(fields, readFileSync(file, 'utf8').split(/\W+/))).toEqual([]);
  });
});
