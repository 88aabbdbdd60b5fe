/** Finds what real servers need: Java, the classes of ZooKeeper and their release, and a C compiler for `shim.c`. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, resolve } from 'node:path';
import { InputError } from '../terminal/errors.ts';
import type { Io } from '../terminal/io.ts';
import { realMessage } from './texts.ts';

export interface Installation {
  /** The program itself, and not a script that starts it. */
  readonly java: string;
  readonly classPath: string;
  /** The same for each server. */
  readonly options: readonly string[];
  /** As it calls itself: `3.8.0`. */
  readonly release: string;
  /** The folder with `SHIM`, in which stories are played. */
  readonly folder: string;
}

export const SHIM = 'shim.so';

const LAYOUT = '%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n';
/** Each server writes its log to its output. */
const LOGGING = {
  'logback.xml': `<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>${LAYOUT}</pattern></encoder></appender><root level="INFO"><appender-ref ref="out"/></root></configuration>`,
  'log4j.properties': `log4j.rootLogger=INFO, out\nlog4j.appender.out=org.apache.log4j.ConsoleAppender\nlog4j.appender.out.layout=org.apache.log4j.PatternLayout\nlog4j.appender.out.layout.ConversionPattern=${LAYOUT}`,
};

/** For a small process that starts quickly, and writes nothing outside its folder, which is two below these files. */
const OPTIONS = [
  ...'-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -XX:+DisableAttachMechanism'.split(
    ' ',
  ),
  '-Dlogback.configurationFile=../../logback.xml',
  '-Dlog4j.configuration=file:../../log4j.properties',
  ...['showDateTime=true', 'dateTimeFormat=yyyy-MM-dd HH:mm:ss,SSS', 'showShortLogName=true'].map(
    (setting) => `-Dorg.slf4j.simpleLogger.${setting}`,
  ),
];

/** The first server lists the classes that it loads here. */
export const CLASS_LIST = 'classes.txt';

/** @param path - A folder, a jar or a class path. @param folder - An empty one. @throws InputError that names what is missing. */
export function openInstallation(
  path: string,
  folder: string,
  { env, directory }: Pick<Io, 'env' | 'directory'>,
): Installation {
  if (process.platform !== 'linux') throw new InputError(realMessage('real.needsLinux'));
  const entries = path
    .split(':')
    .filter(Boolean)
    .flatMap((entry) => entriesOf(entry, directory));
  for (const [name, text] of Object.entries(LOGGING)) writeFileSync(join(folder, name), `${text}\n`);
  const classPath = [...entries, ...loggerFor(entries)].join(':');
  const own = env['JAVA_HOME'] ? join(env['JAVA_HOME'], 'bin', 'java') : '';
  const asked = spawnSync(
    existsSync(own) ? own : 'java',
    [
      '-XshowSettings:properties',
      '-XX:-UsePerfData',
      '-cp',
      classPath,
      'org.apache.zookeeper.Version',
      '--short',
    ],
    { env, encoding: 'utf8', timeout: 60_000 },
  );
  const home = /java\.home = (.+)/.exec(asked.error === undefined ? asked.stderr : '')?.[1];
  if (home === undefined || Number(/java\.specification\.version = (\d+)/.exec(asked.stderr)?.[1]) < 11)
    throw new InputError(realMessage('real.needsJava'));
  const release = /^\d+\.\d+\.\d+/m.exec(asked.stdout)?.[0];
  if (release === undefined) throw new InputError(realMessage('real.noZooKeeper', { path }));
  compileShim(folder, env);
  return { java: join(home, 'bin', 'java'), classPath, options: OPTIONS, release, folder };
}

/** After the first story. @returns One whose servers start in half the time, with an archive of their classes, if Java can make one. */
export function withArchive(installation: Installation): Installation {
  const { java, classPath, options, folder } = installation;
  const archive = `-XX:SharedArchiveFile=${join(folder, 'classes.jsa')}`;
  if (options.includes(archive) || !existsSync(join(folder, CLASS_LIST))) return installation;
  spawnSync(
    java,
    ['-Xshare:dump', '-XX:-UsePerfData', `-XX:SharedClassListFile=${CLASS_LIST}`, archive, '-cp', classPath],
    {
      cwd: folder,
      env: {},
      stdio: 'ignore',
    },
  );
  // Java starts without an archive that is missing.
  return { ...installation, options: [...options, archive] };
}

/** An installation has its jars in `lib`, and old ones also beside it. Any other folder holds classes. */
function entriesOf(entry: string, directory: string): readonly string[] {
  const path = resolve(directory, entry.replace(/\*$/, ''));
  if (!existsSync(path)) throw new InputError(realMessage('real.noPath', { path: entry }));
  if (!statSync(path).isDirectory()) return [path];
  const jars = [path, ...(entry.endsWith('*') ? [] : [join(path, 'lib')])]
    .filter((folder) => existsSync(folder))
    .flatMap((folder) =>
      readdirSync(folder)
        .sort()
        .flatMap((name) => (name.endsWith('.jar') ? join(folder, name) : [])),
    );
  return jars.length === 0 ? [path] : jars;
}

/** Debian's jar names its libraries, but no logger. */
function loggerFor(entries: readonly string[]): readonly string[] {
  if (entries.some((entry) => /^(?:logback-classic|slf4j-(?!api)|log4j-slf4j)/.test(basename(entry))))
    return [];
  return entries
    .map((entry) => join(dirname(realpathSync(entry)), 'slf4j-simple.jar'))
    .filter((jar) => existsSync(jar))
    .slice(0, 1);
}

function compileShim(folder: string, env: Io['env']): void {
  const source = join(
    dirname(createRequire(import.meta.url).resolve('zablab/package.json')),
    'cli',
    'real',
    'shim.c',
  );
  const { status, error, stderr } = spawnSync(
    env['CC'] || 'cc',
    ['-O2', '-U_FORTIFY_SOURCE', '-shared', '-fPIC', '-o', SHIM, source, '-ldl', '-lpthread'],
    { cwd: folder, env: { ...env, TMPDIR: folder }, encoding: 'utf8' },
  );
  if (status === 0) return;
  const why = error === undefined ? (stderr.split('\n').find((line) => line.includes('error')) ?? '') : '';
  throw new InputError(realMessage('real.needsCompiler', { why }));
}
