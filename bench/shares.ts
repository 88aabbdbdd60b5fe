/** A CPU profile as a table: the share of each part of the code. */
import type { Profiler } from 'node:inspector/promises';

/** By the path of a file; the first that fits. Other files count for their folder. */
const PARTS: readonly (readonly [RegExp, string])[] = [
  [/^sim\/replay\/(digest|runDigest)|^model\/fold/, 'digest'],
  [/^sim\/replay\/monitors/, 'properties: calling them'],
  [/^sim\/kernel\/(queue|eventHeap)/, 'kernel: queue'],
  [/^sim\/trace/, 'trace'],
  [/^sim\//, 'kernel'],
  [/^model\/protocol\/(election|connections)\//, 'rules: election'],
  [/^model\/protocol\/synchronization\//, 'rules: synchronisation'],
  [/^model\/(protocol\/(leading|learning|processors)|server\/(database|roles))\//, 'rules: broadcast'],
  [/^model\/(client|server\/sessions|znodes)\//, 'rules: clients'],
  [/^model\/(zab|protocol\/(boot|endRole))$/, 'rules: dispatch, start, end of a role'],
];

/** Their time counts for their caller, as that of Node.js does. */
const HELPERS = /^sim\/(data\/|assert)|^model\/(\w+\/)?(quorum|zxid|vote|server|variants|withChanges)$/;
const COPIES = /^(fork|copy|edit)([A-Z]|$)/;
const LEFT_OUT = '';

/** @returns The largest first; without the bare loop, and idle time. */
export function sharesOf({
  nodes,
  samples = [],
  timeDeltas = [],
}: Profiler.Profile): readonly [string, number][] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parts = new Map<number, string>();
  const visit = (node: Profiler.ProfileNode | undefined, ofCaller: string): void => {
    if (node === undefined) return;
    const part = partOf(node.callFrame, ofCaller);
    parts.set(node.id, part);
    for (const child of node.children ?? []) visit(byId.get(child), part);
  };
  visit(nodes[0], 'Node.js');
  const times = new Map<string, number>();
  let total = 0;
  for (const [index, node] of samples.entries()) {
    const part = parts.get(node) ?? LEFT_OUT;
    const time = timeDeltas[index] ?? 0;
    if (part === LEFT_OUT) continue;
    times.set(part, (times.get(part) ?? 0) + time);
    total += time;
  }
  return [...times]
    .map(([part, time]): [string, number] => [part, time / total])
    .toSorted(([, one], [, other]) => other - one);
}

function partOf({ functionName, url }: Profiler.ProfileNode['callFrame'], ofCaller: string): string {
  if (functionName === '(garbage collector)') return 'garbage collection';
  const [, path] =
    /\/dist\/((?:sim|model|scenarios|clients|search|apps|api|cli|bench)\/.+)\.js$/.exec(url) ?? [];
  if (functionName === '(idle)' || path === 'bench/yardstick') return LEFT_OUT;
  if (path === undefined) return ofCaller;
  if (COPIES.test(functionName)) return 'copying';
  if (HELPERS.test(path) || ofCaller.startsWith('property: ')) return ofCaller;
  const folder = path.slice(0, path.lastIndexOf('/'));
  if (folder === 'model/properties') return `property: ${path.slice(folder.length + 1)}`;
  return PARTS.find(([paths]) => paths.test(path))?.[1] ?? folder;
}
