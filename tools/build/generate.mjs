// Writes the modules that git ignores: those of the stories, and then the version and the name of the build.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import './stories.mjs';

/** The folders that decide what a run or a search gives. A change elsewhere, for example in a reader of logs, keeps the name. */
const DECISIVE = ['sim', 'model', 'scenarios', 'clients', 'search', 'cli/search', 'cli/live/programs'];
const TARGET = 'scenarios/run/generated/build.ts';

const files = DECISIVE.flatMap((folder) =>
  readdirSync(folder, { recursive: true }).map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
).filter((file) => file.endsWith('.ts') && file !== TARGET);

// The hash is the same on each system.
const hash = createHash('sha256');
for (const file of files.sort((a, b) => (a < b ? -1 : 1)))
  hash.update(file).update(readFileSync(file, 'utf8').replaceAll('\r\n', '\n'));

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const text = `// Written by tools/build/generate.mjs.\nexport const VERSION: string = '${version}';\nexport const BUILD: string = '${hash.digest('hex').slice(0, 12)}';\n`;
mkdirSync(dirname(TARGET), { recursive: true });
// A file that has not changed is left alone, for compilers that watch.
if (!existsSync(TARGET) || readFileSync(TARGET, 'utf8') !== text) writeFileSync(TARGET, text);
