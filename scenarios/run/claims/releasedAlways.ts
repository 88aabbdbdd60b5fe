/** The option `always` with a function, which may also assert, or give a value that counts as true. It is deprecated. */
import type { Requests } from '../../../model/client/outcomes/requests.ts';
import type { ZabProcess } from '../../../model/index.ts';
import { type Finding, HELD, type Property, property } from '../../../sim/index.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { described } from '../../text/mistakes/wrongArgument.ts';
import { isAnsweredWrite } from '../answeredWrites.ts';
import type { EnsembleView } from '../ensembleView.ts';
import { isCopied } from '../ownProperty.ts';
import { requireNoPromise } from '../refusingAsync.ts';
import { serverAt } from '../serverFacts.ts';
import { Calls, type Ghost, rowsOf, type Setting } from './calls.ts';
import { saysFails } from './silence.ts';
import { requireNoSlip } from './source/requireNoSlip.ts';
import { WATCHING } from './watch.ts';
import type { Looks } from '../looks.ts';
import { ServerView } from '../serverView.ts';

export type Always<Memory = Record<string, unknown>> = (ensemble: EnsembleView<Memory>) => unknown;

export function alwaysProperty(name: string, always: Always<object>, setting: Setting): Property<ZabProcess> {
  const isSilenceEvidence = setting.calling(() => requireNoSlip(always, ['view'])) || saysFails(always);
  const seen = { nothing: false, item: false };
  let last: unknown;
  const calls: Calls = new Calls(always, setting, (result, view) => {
    last = result;
    if (typeof result === 'boolean') return result;
    requireNoPromise('always', result);
    // A function of assertions returns nothing. So does `servers.find(…)`, now and then.
    seen.nothing ||= result === undefined;
    seen.item ||= result instanceof ServerView || isAnsweredWrite(result);
    if (canBeFalse(result, calls.looks, view) && !(seen.nothing && seen.item))
      return result === undefined || Boolean(result);
    const found = result instanceof Error ? `new Error(${described(result.message)})` : described(result);
    throw new ScenarioError([], { id: 'option.result', params: { key: 'always', found } });
  });
  return property<Ghost, ZabProcess, Requests>({
    ...WATCHING,
    name,
    mood: 'always',
    init: () => calls.init({ idle: 'nothing' }),
    copy: (ghost) => calls.copy(ghost),
    observe(ghost, row, states, known) {
      let finding: Finding | null = null;
      for (const moment of calls.momentsAt(ghost, row, states, known, true)) {
        const answer = calls.ask(ghost, moment);
        if (answer !== true) return calls.violation(ghost, moment, rowsOf(row), answer);
        const idle =
          calls.idleOf(moment.state, 'released') ??
          (last === undefined && !isSilenceEvidence ? 'noResult' : null);
        // `() => true` claims nothing about the view: it leaves the run to the built-in properties.
        const isConstant = last === true && always.length === 0 && idle === 'nothing';
        if (idle === null || (isConstant && setting.who.servers.some((id) => serverAt(states, id) !== null)))
          finding = HELD;
        else calls.noteIdle(ghost, idle);
      }
      return finding;
    },
  });
}

/** Whether the expression that gave a result might have given a false one. A collection is true whatever it contains. */
function canBeFalse(result: unknown, { questions }: Looks, { servers }: EnsembleView<object>): boolean {
  // The data of a znode is true if there is any. Any other text is a message, as in `ok || 'it is lost'`.
  if (typeof result === 'string')
    return (
      result === '' ||
      [...questions].some(
        (one) => one.ask === 'read' && servers.some((server) => server.read(one.path) === result),
      )
    );
  if (typeof result !== 'object' || result === null) return typeof result !== 'function';
  // A pattern gives a match or null. A list of assertions has what those return.
  if (Array.isArray(result))
    return Object.hasOwn(result, 'index') || (result.length > 0 && result.every(isOfAssertion));
  return result instanceof ServerView || isAnsweredWrite(result) || isOfAssertion(result);
}

/** Nothing, or an instance of a class of their library. */
const isOfAssertion = (value: unknown): boolean =>
  value === undefined ||
  (typeof value === 'object' &&
    value !== null &&
    !isCopied(value) &&
    !(
      value instanceof Error ||
      value instanceof ServerView ||
      isAnsweredWrite(value) ||
      Symbol.iterator in value
    ));
