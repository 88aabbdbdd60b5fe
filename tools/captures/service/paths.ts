/** Which paths a real client accepts, and its message for the others. A server must create exactly those that are accepted. */
import { pathMistake, sequentialPathMistake } from '../../../model/znodes/requests/path.ts';
import { checked, object, text, type ValueOf } from '../../../scenarios/story/shape/typed.ts';
import { parsed, type RecordedLine } from '../../../scenarios/story/syntax/json.ts';
import { RawConnection } from './rawConnection.ts';
import { OPEN_ACL } from './readSequence.ts';
import {
  hostWith,
  onStandaloneAndFollower,
  serverIn,
  type Settings,
  type StepDifference,
} from './recordedServers.ts';

const pathShape = object({ path: text, plain: text, sequential: text });
export type RecordedPath = ValueOf<typeof pathShape>;

/** @throws ScenarioError with its position. */
export const readPath = (line: RecordedLine): RecordedPath =>
  parsed(line, (value) => checked(pathShape, value));

const creations = [
  { key: 'plain', flags: 0, mistakeOf: pathMistake },
  { key: 'sequential', flags: 2, mistakeOf: sequentialPathMistake },
] as const;

export const pathDifferences = (
  paths: readonly RecordedPath[],
  settings: Settings,
): readonly StepDifference[] =>
  onStandaloneAndFollower((mode) => {
    // No client may write below /zookeeper/config, whatever the name.
    const host = hostWith(mode, { skipACL: true, ...settings });
    const connection = new RawConnection(host, serverIn(host, mode), {});
    return paths.map((path, index) => differenceOf(path, index, connection));
  });

function differenceOf(
  recorded: RecordedPath,
  index: number,
  connection: RawConnection,
): StepDifference | null {
  const create = (path: string, flags: number): string | null =>
    connection.request({ type: 'create', path, data: null, acl: OPEN_ACL, flags })?.error ?? null;
  const { path } = recorded;
  for (const slash of path.matchAll(/(?!^)\//g)) create(path.slice(0, slash.index), 0);
  for (const { key, flags, mistakeOf } of creations) {
    const expected = { field: `steps[${index}].${key}`, recorded: recorded[key] };
    const message = mistakeOf(path) ?? 'ok';
    if (message !== recorded[key]) return { ...expected, simulated: message };
    const error = create(path, flags);
    // A server looks for the parent before it checks the path.
    const agreeing = message === 'ok' ? ['OK', 'NODEEXISTS'] : ['BADARGUMENTS', 'NONODE'];
    if (!agreeing.includes(error ?? '')) return { ...expected, simulated: error };
  }
  return null;
}
