/** Tests run compiled code (see `vitest.config.ts`), so `npx vitest run FILE` first compiles what has changed. */
import { execSync } from 'node:child_process';

export function setup(): void {
  execSync('npx tsc -b tsconfig.build.json --noCheck', { stdio: 'inherit' });
}
