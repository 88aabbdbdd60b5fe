// Builds what has changed, then runs a built file as if it had been typed: `node runBuilt.mjs dist/bin/main.cjs view`.
// In this process, so that Ctrl-C reaches no other process.
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

// What npm is called on Windows, only a shell can start.
const { status } = spawnSync('npm run --silent build', { shell: true, stdio: 'inherit' });
if (status !== 0) process.exit(status ?? 1);
const [, , file, ...argv] = process.argv;
process.argv.splice(1, process.argv.length, resolve(file), ...argv);
await import(pathToFileURL(resolve(file)).href);
