/** Commands of zkCli as steps of a story: for `--do`, the page's console and `serve`. */
import { bytesOf, textOf } from '../../../../model/znodes/wire/utf8.ts';
import { ScenarioError } from '../../../text/mistakes/scenarioError.ts';
import { onlyIn } from '../frontEnds.ts';
import { type Fields, readMemberList } from '../parts.ts';
import type { InterventionName } from '../verbs.ts';
import { dataOf, kindOf, versionOf, watchModeOf } from './arguments.ts';
import { CommandError, refuseSurplus, type Typed } from './parse.ts';
import { type StepCommandName, zkCliSyntax } from './syntax.ts';

/** A verb, and the fields below it. */
type Step = readonly [InterventionName, Fields];

const steps: Readonly<Record<StepCommandName, (typed: Typed, ...words: string[]) => Step>> = {
  create: (typed, path, data, acl) => {
    const { ttlMs } = kindOf(typed);
    const [ephemeral, sequential, container] = ['e', 's', 'c'].map(typed.has);
    return ['create', { path, data, ephemeral, sequential, container, ttl: ttlMs > 0 && `${ttlMs}ms`, acl }];
  },
  set: (typed, path, _data, version) => {
    const bytes = dataOf(typed);
    const data = textOf(bytes);
    if (bytesOf(data) !== bytes) throw new ScenarioError([], { id: 'intervention.binary', params: {} });
    return ['set', { path, data, version: versionOf(typed, version) }];
  },
  delete: (typed, path, version) => ['delete', { path, version: versionOf(typed, version) }],
  get: (typed) => ['get', readOf(typed)],
  ls: (typed) => ['children', readOf(typed)],
  stat: (typed) => ['exists', readOf(typed)],
  sync: (_typed, path) => ['get', { path, sync: true }],
  addWatch: (typed, path) => ['watch', { path, below: watchModeOf(typed) === 'recursive' }],
  reconfig: ({ has, valueOf }) => {
    if (has('file')) throw onlyIn('reconfig -file', ['shell']);
    const lists = ['add', 'remove', 'members'].flatMap((key) => {
      const text = valueOf(key);
      return text === null ? [] : [[key, readMemberList(text.toLowerCase())] as const];
    });
    const version = valueOf('v') ?? '-1';
    return ['reconfig', { ...Object.fromEntries(lists), version: version !== '-1' && version }];
  },
  close: () => ['closeSession', {}],
};

/** zkCli takes any second argument for a watch, and warns. A step cannot warn, so it takes the usual ones. */
function readOf({ arguments: [path, watch], has, usage }: Typed): Fields {
  if (watch !== 'watch' && watch !== 'true') refuseSurplus(watch, usage);
  return { path, watch: has('w') || watch !== undefined };
}

/** @returns The step, without fields that have their default. @throws CommandError or ScenarioError if there is none. */
export function stepOf(typed: Typed): Step {
  const { command, options } = typed;
  const { inSteps, longOptions = [] } = zkCliSyntax[command];
  if (inSteps === undefined) throw onlyIn(command, ['shell']);
  const other = options.find((option) => !inSteps.includes(option) && !longOptions.includes(option));
  if (other !== undefined) throw onlyIn(`${command} -${other}`, ['shell']);
  const [verb, fields] = steps[command as StepCommandName](typed, ...typed.arguments);
  const given = Object.entries(fields).filter(
    ([, value]) => value !== undefined && value !== false && value !== -1,
  );
  return [verb, Object.fromEntries(given)];
}

/** @returns The error of a command as that of a step. @throws Any other error. */
export function problemOf(error: unknown): ScenarioError['problem'] {
  if (error instanceof ScenarioError) return error.problem;
  if (!(error instanceof CommandError)) throw error;
  return { id: 'intervention.zkCli', params: { reason: error.reason, usage: error.usage } };
}
