/** `docs/reference/verbs.md`, from the records of the verbs. */
import { readIntervention } from '../../../api/index.ts';
import { propertyTitle } from '../../../model/index.ts';
import { writeYaml } from '../../../scenarios/story/syntax/yaml/writeYaml.ts';
import { verbNames, verbRecords } from '../../../scenarios/story/verbs/all.ts';
import { isFaultVerb } from '../../../scenarios/story/verbs/faults.ts';
import { table } from './markdown.ts';

const code = (text: string): string => `\`${text}\``;

const IN_ONE_LINE = { collectionStyle: 'flow', lineWidth: 0, singleQuote: true } as const;

const HEADINGS = {
  process: 'Processes',
  link: 'Links',
  message: 'Messages',
  disk: 'Disks',
  client: 'Faults of one client',
  request: 'What clients do',
};

function section([group, heading]: readonly [string, string]): string {
  const names = verbNames.filter(
    (name) => (isFaultVerb(name) ? verbRecords[name].group : 'request') === group,
  );
  const verbs = names.map((name) => {
    const { description, example, takes } = verbRecords[name];
    const line = `2s ${name} ${example}`;
    const examples =
      takes.written === null
        ? ['', '']
        : [
            code(line),
            code(
              writeYaml(readIntervention(line), IN_ONE_LINE)
                .trim()
                .replaceAll('[ ', '[')
                .replaceAll(' ]', ']'),
            ),
          ];
    return [code(name), description, ...examples];
  });
  const fields = new Map<string, { readonly of: readonly string[]; readonly description: string }>();
  for (const name of names) {
    const { fields: beside, takes } = verbRecords[name];
    const described = [
      ...Object.entries(beside).map(([key, { description }]) => [key, description] as const),
      ...Object.entries(takes.descriptions ?? {}),
    ];
    for (const [key, description] of described)
      fields.set(`${key} ${description}`, {
        of: [...(fields.get(`${key} ${description}`)?.of ?? []), name],
        description,
      });
  }
  const rows = [...fields].map(([key, { of, description }]) => [
    code(key.split(' ')[0] ?? ''),
    of.join(', '),
    description,
  ]);
  return [
    `## ${heading}`,
    table(['verb', 'what it does', 'in `--do`', 'in a story'], verbs),
    table(['field', 'of', 'meaning'], rows),
  ].join('\n\n');
}

const passing = verbNames.filter((name) => verbRecords[name].end !== null);

/** Verbs that share a list share a paragraph. */
const violations = [
  ...new Set(
    verbNames.flatMap((name) => verbRecords[name].violates ?? []).map(({ properties }) => properties),
  ),
].map((properties) => {
  const names = verbNames.filter((name) => verbRecords[name].violates?.properties === properties);
  return `${names.map(code).join(', ')} can violate: ${properties.map(propertyTitle).join('; ')}.`;
});

export const verbsPage = `# Verbs

Each step of a [story](stories.md) has one verb. \`--do\`, \`serve\`, the shell and the page's console take the same
verbs as lines of text; [commands.md](commands.md) has their syntax. \`npm run docs\` writes this page.

With \`for\`, these are undone after that time: ${passing.map(code).join(', ')}.

${Object.entries(HEADINGS).map(section).join('\n\n')}

## What faults can violate

ZooKeeper relies on disks to keep what they have synced. After a fault that takes synced data, some
[properties](properties.md) can be violated without any bug. The run fails as for each violation, unless the story lists
it under \`breaks\`, and its report names the verb as the cause. No other fault excuses a violation.

${violations.join('\n\n')}
`;
