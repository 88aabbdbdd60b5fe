/** The programs of `commands` that use Curator. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll } from 'vitest';
import { serve } from '../../cli/entries/serve.ts';
import { folderWith, repository } from '../cli/host.ts';
import { curatorJars } from '../search/execHost.ts';
import { archivedClasses, javac, QUICK_JAVA } from './java.ts';

/** @returns What gives the command line of a program. Its first call compiles them. */
export function curatorPrograms(): (name: 'Mutex' | 'Latch') => Promise<string> {
  const folder = folderWith({});
  afterAll(() => folder.remove());
  // The class path of an archive must come first, and has only jars.
  const options = [...QUICK_JAVA, '-cp', `${curatorJars}:${folder.path}`];

  async function prepare(): Promise<string> {
    const sources = ['Mutex', 'Latch'].map((name) => join(repository, `test/full/commands/${name}.java`));
    javac('-cp', curatorJars, '-d', folder.path, ...sources);
    return await archivedClasses('curator', { java: 'java', classPath: curatorJars }, async (option) => {
      const ensemble = await serve();
      const env = { ...process.env, ZOOKEEPER: ensemble.connectString };
      try {
        await promisify(execFile)('java', [option, ...options, 'Mutex'], { env });
      } finally {
        await ensemble.close();
      }
    });
  }

  let archive: Promise<string> | undefined;
  return async (name) =>
    ['java', await (archive ??= prepare()), ...options, name].map((word) => `"${word}"`).join(' ');
}
