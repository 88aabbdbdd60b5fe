/**
 * Follows the scripts that `zkEnv.sh` runs before it starts Java. They often hold passwords, so a notice gives the line of a script,
 * and none of its words.
 */
import { javaOptionsOf } from './containers/images.ts';
import { type Notice, notice } from './notices.ts';
import { NotUnderstood } from './shell/parse.ts';
import { type Lines, type Machine, Shell } from './shell/shell.ts';
import { UNKNOWN } from './shell/words.ts';
import { type Environment, made, type Place, type Variable } from './sourced.ts';

/** In the order in which they run. */
export const JAVA_SCRIPTS: readonly string[] = ['zookeeper-env.sh', 'java.env'];

/** With these, `zkServer.sh` reads another file or starts another program. */
const REDIRECTING = /^(?:ZOOCFG|ZOOMAIN|ZOO_DATADIR_AUTOCREATE)$/;
const FOLDER = '$ZOOCFGDIR/';

/** @param read - Gives a file of the folder of `zoo.cfg`. */
function machineWith(
  env: Map<string, Variable>,
  read: (path: string) => Lines | null,
  place: Place,
): Machine {
  const options = [...javaOptionsOf(undefined), 'CLIENT_JVMFLAGS', 'ZK_SERVER_HEAP'];
  return {
    host: UNKNOWN,
    env,
    read: (path) => (path.startsWith(FOLDER) ? read(path.slice(FOLDER.length)) : null),
    write(path) {
      if (path !== '/dev/null') throw new NotUnderstood('>');
    },
    launch: () => null,
    hasStarted: () => false,
    preset: (name) => (name === 'ZOOCFGDIR' ? FOLDER.slice(0, -1) : options.includes(name) ? '' : null),
    linesOf: (script) => script.split('\n').map((text) => made(text, place)),
  };
}

/** @param env - Takes what the script sets. @returns The line from which on its effect is not known; null if all of it is. */
function follow(
  name: string,
  env: Map<string, Variable>,
  read: (path: string) => Lines | null,
): Place | null {
  const lines = read(name) ?? [];
  const [first] = lines;
  if (first === undefined) return null;
  const text = lines.map((line) => line.text).join('\n');
  const assigned = [...new Set(text.match(/\b[A-Za-z_]\w*(?=\+?=)/g))];
  // `zkServer.sh` runs the script in its own shell, and so sees the variables that are not exported.
  for (const variable of assigned.filter((word) => javaOptionsOf(undefined).includes(word)))
    env.set(variable, env.get(variable) ?? { ...first, value: '' });
  const shell = new Shell(machineWith(env, read, first), first);
  const before = new Map(env);
  try {
    shell.start(['.', FOLDER + name]);
    const end = shell.place;
    shell.start(['sh', '-c', `export ${assigned.join(' ')} ZABLAB_END=1`]);
    if (!env.delete('ZABLAB_END')) return end;
  } catch (error) {
    if (!(error instanceof NotUnderstood)) throw error;
    return shell.place;
  }
  // A unit of systemd or another start script may hand any variable to Java.
  const isStray = (variable: string, value: string): boolean =>
    value.includes('-Dzookeeper.') &&
    !shell.used.has(variable) &&
    ![...javaOptionsOf(undefined), 'CLIENT_JVMFLAGS'].includes(variable);
  const [, stray = null] =
    [...env].find(
      ([variable, set]) =>
        before.get(variable) !== set && (REDIRECTING.test(variable) || isStray(variable, set.value)),
    ) ?? [];
  return stray;
}

/** @param read - Gives a file of the folder of `zoo.cfg`; null if it is not there. @returns The variables after the scripts. */
export function withJavaScripts(
  given: Environment,
  read: (path: string) => Lines | null,
): { readonly env: Environment; readonly notices: readonly Notice[] } {
  const env = new Map(given);
  const notices = JAVA_SCRIPTS.flatMap((key) => {
    const place = follow(key, env, read);
    return place === null ? [] : [notice('doubt', place, 'javaScript', { key })];
  });
  return { env, notices };
}
