/** The address at which the fixtures of a command send their verbs. */
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import { kindOfStep, msOf } from '../../../search/exec/sweep.ts';
import { verdictLine } from '../../../apps/serve/verdictLine.ts';
import type { Entry } from '../../../scenarios/run/account/account.ts';
import type { VerbAnswer } from '../../live/serve/answerVerb.ts';
import { answerFor } from '../../live/serve/attend.ts';
import { openControlPort } from '../../live/serve/controlPort.ts';
import type { EnsembleServer } from '../../live/serve/ensembleServer.ts';
import { faultsAmong } from './commandRun.ts';
import type { PartsRecorder } from './partsRecorder.ts';

const ELECTION_MS = 1_000;
const POLL_MS = 50;

export interface Control {
  readonly address: string;
  close(): void;
}

/** @param downMsMax - The longest time for which the search stops a server. */
export async function openControl(
  server: EnsembleServer,
  recorder: PartsRecorder,
  steps: readonly AuthoredStep[],
  downMsMax: number,
): Promise<Control> {
  const answer = answerFor(server, 'en');
  const stopping = steps.filter(
    (step) => ['lostLeader', 'outage'].includes(kindOfStep(step) ?? '') && msOf(step) <= downMsMax,
  );
  const areServersAway = (): boolean =>
    faultsAmong(stopping, recorder.log).some(
      ({ step, fired }) =>
        server.host.nowUs <
        (fired?.request?.atUs ?? Number.NEGATIVE_INFINITY) + (msOf(step) + ELECTION_MS) * 1_000,
    );
  const port = await openControlPort(0, async (line, query) => {
    const verb = line.trim();
    if (verb === 'verdict' && !server.isClosed) return verdictOfTest(server, steps);
    if (verb === 'reset') recorder.nextTest = query.get('test') || null;
    // A test may rely on its verbs: only its clients are disturbed.
    else while (!server.isClosed && areServersAway()) await sleep(POLL_MS);
    return await answer(line);
  });
  return {
    address: `http://127.0.0.1:${(port.address() as AddressInfo).port}/`,
    close: () => port.close().closeAllConnections(),
  };
}

/**
 * The search answers for its faults and for the story: a fault may miss one test, or keep it from doing what it meant to do. A test
 * without faults answers for its own verbs and requests.
 */
function verdictOfTest({ host }: EnsembleServer, faults: readonly AuthoredStep[]): VerbAnswer {
  host.settle();
  const isOfTest = ({ kind, path }: Entry): boolean =>
    faults.length === 0 && path === undefined && kind !== 'expectation';
  const account = host.judge?.ofRun(host.ensemble) ?? [];
  const kept = account.filter((entry) => entry.outcome !== 'missed' || isOfTest(entry));
  return { isOk: true, text: `ok ${verdictLine(kept)}` };
}
