/** Tests run compiled code (see `vitest.config.ts`), so `npx vitest run FILE` first compiles what has changed. */
import { execFileSync } from 'node:child_process';

export function setup(): void {
  execFileSync(
    process.execPath,
    ['node_modules/@typescript/native/bin/tsc', '-b', 'tsconfig.build.json', '--noCheck'],
    { stdio: 'inherit' },
  );
}
