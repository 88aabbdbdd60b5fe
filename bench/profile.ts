/**
 * `npm run profile -- SECTION`: where a section of the benchmark spends its time. Prints the share of each part of the code, and writes the CPU
 * profile, which the developer tools of Chromium open.
 */
import { writeFileSync } from 'node:fs';
import { Session } from 'node:inspector/promises';
import { styleText } from 'node:util';
import { sharesOf } from './shares.ts';
import { sections } from './sections.ts';

/** Parts below this share are left out. */
const SHARE_MIN = 0.001;

const [name] = process.argv.slice(2);
const section = sections.find((one) => one.name === name);
if (section === undefined) {
  console.error(`profile: expected a section: ${sections.map((known) => known.name).join(', ')}`);
  process.exit(2);
}

const measure = await section.load();
const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.setSamplingInterval', { interval: 500 });
await session.post('Profiler.start');
await measure();
const { profile } = await session.post('Profiler.stop');
session.disconnect();

const file = `${section.name}.cpuprofile`;
writeFileSync(file, JSON.stringify(profile));
console.log(styleText('bold', section.title));
for (const [part, share] of sharesOf(profile))
  if (share >= SHARE_MIN) console.log(`${(100 * share).toFixed(1).padStart(6)} %  ${part}`);
console.log(`\n${file} has the whole profile.`);
