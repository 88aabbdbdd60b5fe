/** The inputs of a recorded run, as faults at exact places. */
import { MalformedFrame } from '../../../model/index.ts';
import type { RecordedInput } from '../../../sim/index.ts';
import { InputFaults, type LiveFault, relayOf } from '../inputs/inputFaults.ts';
import { LaterFaults } from '../inputs/laterFaults.ts';
import type { LiveInput } from '../inputs/liveInput.ts';
import { fromBase64Url } from '../link/base64Url.ts';
import type { AuthoredInput } from '../authored/authoredInput.ts';
import type { Scenario } from '../authored/scenario.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { type Cast, requireServer } from './servers.ts';

/** @throws ScenarioError at the first input that cannot be. */
export function resolveRecorded(
  recorded: readonly AuthoredInput[],
  cast: Cast,
  scenario: Scenario,
): readonly RecordedInput[] {
  const faults = new InputFaults(cast, scenario);
  const later = new LaterFaults();
  const inputs: RecordedInput[] = [{ us: 0, after: 0, fault: { kind: 'start', process: relayOf(cast) } }];
  // An end is the first event of its instant, and an input comes after what was due.
  const end = (untilUs: number): void => {
    for (const { us, fault } of later.take(untilUs)) inputs.push({ us, after: 0, fault });
  };
  let previous = { t: 0, behind: 0 };
  recorded.forEach((input, index) => {
    const { t, behind = 0 } = input;
    if (t < previous.t || (t === previous.t && behind < previous.behind))
      throw new ScenarioError(['recorded', index, 't'], { id: 'recorded.order', params: { t } });
    previous = { t, behind };
    end(t);
    let after = behind;
    for (const { fault, afterUs } of faultsOf(faults, input, index, cast)) {
      if (afterUs === 0) inputs.push({ us: t, after: after++, fault });
      else later.add({ us: t + afterUs, fault });
    }
  });
  end(Number.POSITIVE_INFINITY);
  return inputs;
}

function faultsOf(
  faults: InputFaults,
  input: AuthoredInput,
  index: number,
  cast: Cast,
): readonly LiveFault[] {
  const path = ['recorded', index];
  if ('server' in input) requireServer(input.server, cast, [...path, 'server']);
  if ('expire' in input && !/^0x[0-9a-f]+$/i.test(input.expire))
    throw new ScenarioError([...path, 'expire'], { id: 'error.badSession', params: { found: input.expire } });
  try {
    return faults.of(liveInput(input, [...path]), input.t);
  } catch (error) {
    // The server closed this connection, and nothing of these bytes reached the ensemble.
    if (error instanceof MalformedFrame) return [];
    if (error instanceof ScenarioError) throw new ScenarioError([...path, 'do'], error.problem);
    throw error;
  }
}

function liveInput(input: AuthoredInput, path: readonly (string | number)[]): LiveInput {
  if ('do' in input) return { kind: 'do', text: input.do };
  if ('tick' in input) return { kind: 'tick', us: input.tick };
  if ('clocks' in input) return { kind: 'clocks', us: input.clocks };
  const { connection } = input;
  if ('closed' in input) return { kind: 'closed', connection };
  const { server } = input;
  if ('expire' in input) return { kind: 'expire', session: input.expire, connection, server };
  const bytes = fromBase64Url(input.bytes);
  if (bytes === null) throw new ScenarioError([...path, 'bytes'], { id: 'recorded.bytes', params: {} });
  return { kind: 'bytes', connection, server, bytes };
}
