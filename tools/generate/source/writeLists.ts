/** Writes `all.ts` and `titles.ts` of `model/properties` from the catalogue and the checks beside it. */
import { readdirSync, writeFileSync } from 'node:fs';
import { propertyCatalogue } from '../../../model/properties/catalogue.ts';

const folder = new URL('../../../model/properties/', import.meta.url);
const files = readdirSync(folder)
  .filter((file) => file.endsWith('.ts') && !['all.ts', 'titles.ts'].includes(file))
  .toSorted();

const isCheck = (value: unknown): value is { readonly name: string } =>
  typeof value === 'object' && value !== null && 'name' in value && 'mood' in value;

/** The identifier of each check, by the name of its property. */
const identifiers = new Map<string, string>();
const imports: string[] = [];
for (const file of files) {
  const exported = (await import(new URL(file, folder).href)) as Readonly<Record<string, unknown>>;
  const own: string[] = [];
  for (const [identifier, value] of Object.entries(exported)) {
    if (!isCheck(value)) continue;
    if (!Object.hasOwn(propertyCatalogue, value.name))
      throw new Error(`${file}: "${value.name}" is not in catalogue.ts`);
    if (identifiers.has(value.name)) throw new Error(`${file}: "${value.name}" already has a check`);
    identifiers.set(value.name, identifier);
    own.push(identifier);
  }
  if (own.length > 0) imports.push(`import { ${own.join(', ')} } from './${file}';`);
}

const checks = Object.keys(propertyCatalogue).map((name) => {
  const identifier = identifiers.get(name);
  if (identifier === undefined) throw new Error(`no file in model/properties exports a check of "${name}"`);
  return identifier;
});

writeFileSync(
  new URL('all.ts', folder),
  `/** The checks of the properties in \`catalogue.ts\`, in its order. Written by \`npm run properties\`. */
import type { Property } from '../../sim/index.ts';
import type { ZabProcess } from '../server/server.ts';
${imports.join('\n')}

export const properties: readonly Property<ZabProcess>[] = [${checks.join(', ')}];
`,
);

const titles = Object.fromEntries(
  Object.entries(propertyCatalogue).map(([name, { title }]) => [name, title]),
);

writeFileSync(
  new URL('titles.ts', folder),
  `/** The titles in \`catalogue.ts\`, so that the page can load them without the sentences. Written by \`npm run properties\`. */
const titles: Readonly<Record<string, string>> = ${JSON.stringify(titles, null, 2)};

/** @returns What people call it; a name without a title is its own. */
export const propertyTitle = (name: string): string =>
  (Object.hasOwn(titles, name) ? titles[name] : undefined) ?? name;
`,
);
