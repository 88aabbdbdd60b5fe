/** What Tab completes: commands, and paths of the tree. Source: `JLineZNodeCompleter`. */
import { errorLine } from '../../../apps/serve/zkCli/errorLine.ts';
import type { CommandLine } from './commandLine.ts';

/** @returns What can stand in the place of the last word, and that word. */
export async function completionsOf(line: string, commandLine: CommandLine): Promise<[string[], string]> {
  const word = /(?<=\s)(?:"\/[^"]*|'\/[^']*)$|\S*$/.exec(line)?.[0] ?? '';
  const [, quote, begun] = /^(["']?)(\/.*)$/.exec(word) ?? [];
  if (begun !== undefined) {
    const paths = await pathsFrom(begun, commandLine);
    const mark = quote || (paths.some((path) => /\s/.test(path)) ? '"' : '');
    return [paths.map((path) => mark + path + mark), word];
  }
  if (line.trimStart() !== word) return [[], word];
  return [commandLine.names.filter((name) => name.startsWith(word)), word];
}

async function pathsFrom(word: string, { session, zooKeeper }: CommandLine): Promise<string[]> {
  // Without a connection an answer could take long.
  if (session.state !== 'CONNECTED') return [];
  const parent = word.slice(0, word.lastIndexOf('/') + 1);
  try {
    const { names } = await zooKeeper.getChildren(parent === '/' ? parent : parent.slice(0, -1));
    return names.map((name) => parent + name).filter((path) => path.startsWith(word));
  } catch (error) {
    if (errorLine(error) === null) throw error;
    return [];
  }
}
