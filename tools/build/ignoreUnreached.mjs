// Keeps the code that no entry reaches out of the package. It stays in `dist`, where tests run it.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';

const CODE = /\.c?[jt]s$/;
/** In any quotes, and not only after `import`: threads are loaded in other ways. */
const RELATIVE_PATH = /(?<=['"`])\.\.?\/[\w./-]+\.c?[jt]s(?=['"`])/g;

const pathsIn = (field) => (typeof field === 'string' ? [field] : Object.values(field).flatMap(pathsIn));

function reachedFrom(entries) {
  const reached = new Set(entries.map((path) => posix.normalize(path)));
  for (const file of reached)
    for (const path of readFileSync(file, 'utf8').match(RELATIVE_PATH) ?? []) {
      const named = /\.d\.c?ts$/.test(file) ? path.replace(CODE, '.d.ts') : path;
      const target = posix.join(posix.dirname(file), named);
      if (existsSync(target)) reached.add(target);
    }
  return reached;
}

/** A list for each folder, because npm compares each file with each line of the lists above it. */
function writeLists(folder, reached) {
  const lines = [];
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) writeLists(path, reached);
    else if (CODE.test(path) && !reached.has(path)) lines.push(`/${entry.name}\n`);
  }
  writeFileSync(`${folder}/.npmignore`, lines.join(''));
}

export function ignoreUnreached() {
  const { exports, bin, files } = JSON.parse(readFileSync('package.json', 'utf8'));
  const reached = reachedFrom(pathsIn([exports, bin]).filter((path) => CODE.test(path)));
  // The page is served as a whole.
  for (const folder of files) if (/^dist\/(?!page$)/.test(folder)) writeLists(folder, reached);
}
