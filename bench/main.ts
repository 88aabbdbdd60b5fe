/**
 * `npm run bench`: measures, prints a table, and with `--json FILE` writes it down. Values stand beside their targets and nothing fails
 * because of them: a timing is a fact about a machine, not a claim about the code.
 */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { styleText } from 'node:util';
import type { Row, SectionReport } from './row.ts';
import { refuse, SCALE, scaleOption, scaleVariable } from './scale.ts';
import { type Section, sections } from './sections.ts';
import { heading, line, summary } from './table.ts';

const options = readOptions();

if (options.section !== undefined) {
  for (const section of options.section.map(sectionNamed)) {
    const measure = await section.load();
    console.log(JSON.stringify(await measure()));
  }
} else report((options.only ?? sections.map(({ name }) => name)).map(sectionNamed), options.json);

function readOptions() {
  try {
    return parseArgs({
      options: {
        ...scaleOption,
        /** File to write the report to. */
        json: { type: 'string' },
        /** Measure this section only; may be repeated. */
        only: { type: 'string', multiple: true },
        /** Used by this program itself: measure these sections here, and print the rows of each as a line of JSON. */
        section: { type: 'string', multiple: true },
      },
    }).values;
  } catch {
    return refuse('bench: usage: npm run bench -- [--only SECTION …] [--scale SHARE] [--json FILE]');
  }
}

function sectionNamed(name: string): Section {
  const section = sections.find((candidate) => candidate.name === name);
  return (
    section ??
    refuse(`bench: no section "${name}": there are ${sections.map((known) => known.name).join(', ')}`)
  );
}

function report(wanted: readonly Section[], jsonFile: string | undefined): void {
  const { version } = process;
  const cores = availableParallelism();
  console.log(
    `Node ${version}, ${cores} cores. CPU time, medians of interleaved rounds, ${styleText('dim', 'min – max')}.`,
  );
  if (SCALE < 1) console.log(`Each size is ${SCALE} of what its title says, so no target applies.`);
  // Such a scale only shows that the sections work, and most of its time would go to loading the simulator for each.
  const together = SCALE <= 0.001 ? measureApart(wanted.map(({ name }) => name)) : null;
  const reports = wanted.map(({ name, title }, index): SectionReport => {
    console.log(heading(title));
    const rows = together?.[index] ?? measureApart([name]).flat();
    for (const row of rows) console.log(line(row));
    return { section: name, title, rows };
  });
  if (SCALE === 1) console.log(summary(reports));
  if (jsonFile === undefined) return;
  writeFileSync(
    jsonFile,
    `${JSON.stringify({ node: version, cores, scale: SCALE, sections: reports }, null, 2)}\n`,
  );
}

/** @returns The rows of each section, from one new process. */
function measureApart(names: readonly string[]): readonly (readonly Row[])[] {
  const program = fileURLToPath(import.meta.url);
  const words = names.flatMap((name) => ['--section', name]);
  const { status, stdout } = spawnSync(process.execPath, ['--expose-gc', program, ...words], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...scaleVariable },
    encoding: 'utf8',
    maxBuffer: 2 ** 24,
  });
  const lines = stdout.split('\n').filter(Boolean);
  if (status !== 0)
    throw new Error(`the section ${names[lines.length] ?? names.at(-1)} could not be measured`);
  return lines.map((text) => JSON.parse(text) as readonly Row[]);
}
