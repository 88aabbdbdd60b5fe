/** The options that Java gets: the properties of ZooKeeper among them, whether Java starts with them, and whether a container holds the heap. */
import { decodeInteger } from '../../../../model/configuration/zooCfg/javaText.ts';
import { readerOf } from '../../../../model/configuration/zooCfg/propertyNames.ts';
import { type JavaSettings, type Notice, notice } from '../notices.ts';
import { isKnown, UNKNOWN } from '../shell/words.ts';
import { type Environment, keyOf, lineWith, made, type Place, type SourcedLine } from '../sourced.ts';
import { lastOfEach } from './entryPoints.ts';
import { type Image, imageNamed, javaOptionsOf, releaseOfImage } from './images.ts';
import { bytesOf } from './otherKeys.ts';
import type { Field } from './yamlFields.ts';

/** Java refuses less than 2 MB, and a server needs more than this. A size without a unit counts bytes. */
const HEAP_MIN = 8_000_000;
const SIZE = String.raw`\d+[kmgtKMGT]?`;
const FLAGS =
  `AlwaysPreTouch CrashOnOutOfMemoryError DisableExplicitGC ExitOnOutOfMemoryError ExplicitGCInvokesConcurrent
  HeapDumpOnOutOfMemoryError OmitStackTraceInFastThrow ParallelRefProcEnabled PerfDisableSharedMem PrintGC PrintGCDetails
  UseCompressedOops UseContainerSupport UseG1GC UseParallelGC UseSerialGC UseStringDeduplication`.split(
    /\s+/,
  );
/** Each Java from 8 on starts with these. Any other option exists only in some, or needs a file. */
const ACCEPTED = new RegExp(
  `^(?:${[
    '-D[\\w.-]+(?:=.*)?|-server|-ea|-verbose:gc',
    `-Xm[sxn]${SIZE}`,
    `-XX:[+-](?:${FLAGS.join('|')})`,
    `-XX:(?:MaxDirectMemorySize|G1HeapRegionSize|NewSize|MaxNewSize)=${SIZE}`,
    String.raw`-XX:(?:MaxGCPauseMillis|ParallelGCThreads|ConcGCThreads|MaxInlineLevel|ActiveProcessorCount)=[1-9]\d{0,5}`,
    String.raw`-XX:InitiatingHeapOccupancyPercent=\d\d?|-XX:(?:Initial|Min|Max)RAMPercentage=[1-9]\d?(?:\.\d+)?`,
    '-XX:(?:HeapDumpPath|ErrorFile)=.+',
  ].join('|')})$`,
);
const COLLECTOR = /^-XX:\+Use\w+GC$/;
/** The value of an option may be a secret, and so may a word that is no option. */
const NAME = /^-(?:XX:[+-]?\w+|D[\w.-]+(?==)|X(?:m[sxn]|ss|loggc|log)|javaagent|agentlib|agentpath|-[a-z-]+)/;
/** With less, ordinary requests are too large. */
const BUFFER_MIN = 65_536;

/** Keys of the file override properties of the Java process, and the parser's own keys are no such properties. */
export function javaLines(
  image: Image | undefined,
  env: Environment,
  file: readonly SourcedLine[],
): readonly SourcedLine[] {
  const lines = javaOptionsOf(image)
    .flatMap((name) => env.get(name) ?? [])
    .flatMap((options) =>
      [...options.value.matchAll(/-Dzookeeper\.([\w.-]+=[^\s"']+)/g)].map(([, entry = '']) =>
        made(entry, options),
      ),
    );
  return lastOfEach(lines)
    .filter((line) => {
      const reader = readerOf(keyOf(line));
      const isRead = reader === 'zooKeeper' || (reader === 'model' && isKnown(line.text));
      return isRead && lineWith(file, keyOf(line)) === undefined;
    })
    .map(withPlaceholders);
}

/** What is decided only at the start is judged as the placeholder of a template is. */
export const withPlaceholders = (line: SourcedLine): SourcedLine => ({
  ...line,
  text: line.text.replaceAll(UNKNOWN, '$VALUE'),
});

/** @param image - Null: `zkServer.sh` on a host. @returns What its scripts add, by the variable that it follows: `zkEnv.sh`, Kafka's start script. */
function defaultsOf(image: string | null, env: Environment): Readonly<Record<string, string>> {
  const value = (name: string, unset = ''): string => env.get(name)?.value || unset;
  const family = imageNamed(image ?? '')?.family;
  if (family === 'confluent') return { KAFKA_HEAP_OPTS: value('KAFKA_HEAP_OPTS') ? '' : '-Xmx512m -Xms512m' };
  const hasHeap = image === null || (family !== undefined && !releaseOfImage(image)?.startsWith('3.4'));
  return hasHeap ? { JDK_JAVA_OPTIONS: `-Xmx${value('ZK_SERVER_HEAP', '1000')}m` } : {};
}

function isAccepted(word: string, words: readonly string[]): boolean {
  const [, key = '', value = ''] = /^-D([\w.-]+)=(.*)/.exec(word) ?? [];
  if (key === 'jute.maxbuffer') return (decodeInteger(value) ?? 0) >= BUFFER_MIN;
  if (key.startsWith('zookeeper.') && readerOf(key.slice('zookeeper.'.length)) === 'model')
    return isKnown(value);
  const isOneOfTwo = COLLECTOR.test(word) && words.some((other) => COLLECTOR.test(other) && other !== word);
  return word === '' || (ACCEPTED.test(word) && !isOneOfTwo);
}

const SERVED = ['-Dreadonlymode.enabled', '-Djute.maxbuffer', '-Dznode.container.checkIntervalMs'] as const;

/** Of the properties that no key of a `zoo.cfg` can set. */
function droppedNotices(words: readonly string[], place: Place | null): readonly Notice[] {
  const dropped = words.flatMap((word) => /^-D(?:jute|readonlymode|znode)\.[\w.]+/.exec(word)?.[0] ?? []);
  const [readOnly = '', buffer = '', interval = ''] = SERVED.map((name) =>
    words.findLast((word) => word.startsWith(`${name}=`))?.slice(name.length + 1),
  );
  const [juteMaxBuffer, containerCheckIntervalMs] = [decodeInteger(buffer), decodeInteger(interval)];
  const served: JavaSettings = {
    ...(readOnly.toLowerCase() === 'true' && { readOnlyMode: true }),
    ...(juteMaxBuffer !== null && { juteMaxBuffer }),
    ...(containerCheckIntervalMs !== null && { containerCheckIntervalMs }),
  };
  const isServed = (name: string): boolean => SERVED.some((known) => known === name);
  const noteOn = (names: readonly string[]): readonly Notice[] =>
    names.length === 0 ? [] : [notice('note', place, 'unknownVariables', { names })];
  return [
    ...noteOn(dropped.filter(isServed)).map((note) => ({ ...note, served })),
    ...noteOn(dropped.filter((name) => !isServed(name))),
  ];
}

/** @param image - Null outside a container. @param limit - Of its memory. */
export function javaNotices(image: string | null, env: Environment, limit: Field | null): readonly Notice[] {
  const [names, added] = [javaOptionsOf(imageNamed(image ?? '')), defaultsOf(image, env)];
  const options = names.flatMap((name) =>
    `${env.get(name)?.value ?? ''} ${added[name] ?? ''}`
      .split(/\s+/)
      .map((word) => ({ word, variable: name })),
  );
  const words = options.map(({ word }) => word);
  const place = names.flatMap((name) => env.get(name) ?? []).at(-1) ?? env.get('ZK_SERVER_HEAP') ?? null;
  const sizeOf = (flag: string): string => words.findLast((word) => word.startsWith(flag))?.slice(4) ?? '';
  const [first, most, room] = [sizeOf('-Xms'), sizeOf('-Xmx'), bytesOf(limit?.text ?? '')];
  if (bytesOf(most) < HEAP_MIN) return [notice('failure', place, 'heapTooSmall')];
  if (bytesOf(first) > bytesOf(most)) return [notice('failure', place, 'heapOrder', { first, most })];
  const open = options
    .filter(({ word }) => !isAccepted(word, words))
    .map(({ word, variable }) => NAME.exec(word)?.[0] ?? variable);
  const heap = most || first;
  return [
    ...(limit && room > 0 && bytesOf(heap) > room
      ? [notice('risk', limit.place, 'heapOverLimit', { heap })]
      : []),
    ...droppedNotices(words, place),
    ...(open.length > 0
      ? [notice('unsimulated', place, 'javaNotJudged', { names: [...new Set(open)] })]
      : []),
  ];
}
