/** Windows cannot remove a file that is open, and each system limits their number. */
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { openAll } from '../../cli/stories/operatorFiles.ts';
import { folderWith } from './host.ts';

it('a folder of other files than logs leaves none of them open', async () => {
  const text = 'notes\n'.repeat(100_000);
  const files = Array.from(
    { length: 20 },
    (_, index) => [`${index}.txt`, index % 2 === 0 ? text : gzipSync(text)] as const,
  );
  const folder = folderWith(Object.fromEntries(files));
  onTestFinished(() => folder.remove());
  const firstFree = (): number => {
    const descriptor = openSync(join(folder.path, '0.txt'), 'r');
    closeSync(descriptor);
    return descriptor;
  };
  const before = firstFree();
  await openAll(['.'], ['log'], { directory: folder.path });
  expect(firstFree()).toBeLessThanOrEqual(before);
});
