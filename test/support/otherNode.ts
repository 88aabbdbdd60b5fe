import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';

/** @returns The path of that version of Node: the one that `.ci/tools full` has installed, or else the one on npm. */
export function otherNode(major: number): string {
  const installed = resolve(`node_modules/.cache/node-${major}/bin/node`);
  const command = `npm exec --yes --package=node@${major} -- node -p process.execPath`;
  return existsSync(installed) ? installed : execSync(command, { cwd: tmpdir(), encoding: 'utf8' }).trim();
}
