/** A short Java program spends most of its time loading and compiling classes. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../cli/host.ts';

export const QUICK_JAVA = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

export function javac(...words: readonly string[]): void {
  execFileSync('javac', [...QUICK_JAVA.map((option) => `-J${option}`), ...words]);
}

/**
 * Makes an archive of loaded classes, which is kept in `dist`. Java ignores one that was made of other jars.
 *
 * @param runWith - Runs typical programs with this option of Java.
 * @returns The option with which Java uses the archive.
 */
export async function archivedClasses(
  name: string,
  { java, classPath }: { readonly java: string; readonly classPath: string },
  runWith: (option: string) => Promise<unknown>,
): Promise<string> {
  const cache = join(repository, 'dist/java');
  const archive = join(cache, `${name}.jsa`);
  if (!existsSync(archive)) {
    mkdirSync(cache, { recursive: true });
    // Another test file may be doing the same.
    const folder = mkdtempSync(join(cache, `${name}-`));
    try {
      await runWith(`-XX:DumpLoadedClassList=${folder}/%p.txt`);
      const [longest] = readdirSync(folder)
        .map((list) => join(folder, list))
        .toSorted((a, b) => statSync(b).size - statSync(a).size);
      const made = join(folder, 'classes.jsa');
      const files = [`-XX:SharedClassListFile=${longest}`, `-XX:SharedArchiveFile=${made}`];
      execFileSync(java, ['-Xshare:dump', ...files, '-cp', classPath], { stdio: 'pipe' });
      renameSync(made, archive);
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
  return `-XX:SharedArchiveFile=${archive}`;
}
