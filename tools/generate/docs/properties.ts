/** `docs/properties.md`: what each property says. */
import { propertyCatalogue, propertyTitle } from '../../../model/index.ts';
import type { Mood } from '../../../sim/index.ts';
import { table } from './markdown.ts';

const rows = (mood: Mood): readonly (readonly string[])[] =>
  Object.entries(propertyCatalogue)
    .filter(([, property]) => property.mood === mood)
    .map(([name, { sentence }]) => [propertyTitle(name), name, sentence]);

const head = ['title', 'name', 'meaning'];

export const propertiesPage = `# Properties

zablab checks these properties in every run. \`zablab run STORY --detail\` lists them all.

A story may name a property by its title or by its name: \`breaks: [counted votes were cast]\`. Files
that zablab writes (capsules, links, \`--json\`) use the name, which never changes.

The tests break each property of the first two kinds with a bug made for it: a property that nothing
can break would check nothing.

## Always true

A run in which one of these is violated fails, unless the story lists it under \`breaks\`.

${table(head, rows('always'))}

## True in the end

These are judged when a run continues long enough after its last fault.

${table(head, rows('eventually'))}

## Situations

These happen in some runs only. \`expect: { reached: [stepped down] }\` asks for one. A search for
bugs that reaches few of them proves little.

${table(head, rows('sometimes'))}
`;
