/** `docs/reference/verbs.md`, from the records of the verbs. */
import { readIntervention } from '../../../scenarios/story/intervention/readIntervention.ts';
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
  // Requests share fields, such as `through`, which only the first verb that has them describes.
  let shared: Readonly<Record<string, string>> = {};
  for (const name of names) {
    const { fields: beside, takes } = verbRecords[name];
    shared = { ...shared, ...takes.descriptions };
    const keys = takes.shape.kind === 'record' ? takes.shape.keys : {};
    const described = [
      ...Object.entries(beside).map(([key, { description }]) => [key, description] as const),
      ...Object.entries(shared).filter(([key]) => key in keys || key in (takes.descriptions ?? {})),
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
    table(['verb', 'what it does', 'example for `--do`', 'the same step in a story'], verbs),
    table(['field', 'verbs that take it', 'meaning'], rows),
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
  return `The verbs ${names.map(code).join(', ')} can cause violations of these properties: ${properties.join('; ')}.`;
});

export const verbsPage = `# Verbs

Each step of a [story](stories.md) has one verb, which says what the step does: a fault such as \`kill\`, or a request such as \`write\`.
You can also type a step as a line of text: after \`--do\`, in \`zablab serve\`, in \`zablab shell\`, and in the console of the web page.
[Commands](commands.md#zablab-run) gives the syntax of these lines.

Many faults take the field \`for\`, which undoes the fault after that time. For example, \`kill leader for 1s\` starts the killed server again one second
later. These verbs take \`for\`: ${passing.map(code).join(', ')}.

${Object.entries(HEADINGS).map(section).join('\n\n')}

## What faults can violate

ZooKeeper assumes that a disk keeps the data that it has synced. If a fault destroys synced data, some
[properties](properties.md) can be violated although ZooKeeper has no bug. Such a run still fails, unless the story lists the property
under \`breaks\`, but the report names the fault as the cause. Servers with different lists of voters can violate properties, too.

${violations.join('\n\n')}
`;
