/** `npm run coverage`: lists the functions of `model/` that the runs of plain `zablab fuzz` never execute, each with its reason. */
import { readdirSync, readFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { sep } from 'node:path';

const RUNS = 1_000;

/** Each reason, with its files, folders and functions (`file name`). */
const reasons = Object.entries(
  JSON.parse(readFileSync('bench/score/unexecuted.json', 'utf8')) as Readonly<
    Record<string, readonly string[]>
  >,
);

const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.startPreciseCoverage', { callCount: false, detailed: false });
const model = new URL('../../model/', import.meta.url);
// V8 reports only on files that are loaded.
for (const file of readdirSync('model', { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('.ts'),
))
  await import(new URL(file.replaceAll(sep, '/').replace(/ts$/, 'js'), model).href);
const subject = (await import('./exhibits.ts')).defaultSearch({});
for (let run = 0; run < RUNS; run++) await subject.play(subject.draw(`1/${run}`));

const { result } = await session.post('Profiler.takePreciseCoverage');
const unexecuted = result
  .filter(({ url }) => url.startsWith(model.href))
  .flatMap(({ url, functions }) => {
    const file = url.slice(model.href.length).replace(/js$/, 'ts');
    const named = functions.filter(
      ({ functionName, ranges }) => functionName !== '' && ranges[0]?.count === 0,
    );
    return [...new Set(named.map(({ functionName }) => `${file} ${functionName}`))];
  })
  .toSorted();
function covers(place: string, name: string): boolean {
  const [files = '', wanted] = place.split(' ');
  const [file = '', found] = name.split(' ');
  return `/${file}`.includes(`/${files.replace('*', '')}`) && (wanted === undefined || wanted === found);
}
const reasonOf = (name: string): string | undefined =>
  reasons.find(([, places]) => places.some((place) => covers(place, name)))?.[0];
for (const reason of [...reasons.map(([text]) => text), undefined]) {
  const names = unexecuted.filter((name) => reasonOf(name) === reason);
  if (names.length > 0)
    console.log(
      `${reason ?? 'Without a reason: add a workload, or a reason to bench/score/unexecuted.json'}\n${names.map((name) => `  ${name}\n`).join('')}`,
    );
}
const lacking = unexecuted.filter((name) => reasonOf(name) === undefined).length;
console.log(
  `${unexecuted.length} functions are not executed in ${RUNS} runs, ${lacking} of them without a reason`,
);
process.exitCode = lacking === 0 ? 0 : 1;
