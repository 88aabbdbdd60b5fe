/** The page's state is the model's: of every story, after every event. */
import { describe, expect, it } from 'vitest';
import type { Client } from '../../../model/index.ts';
import { beginRun, resolveScenario, type ZabStates } from '../../../api/index.ts';
import { modeOf, phaseOf, serverAt } from '../../../scenarios/run/serverFacts.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { equalValues, Trace } from '../../../sim/index.ts';
import { factsOf } from '../../../viz/worker/factReader.ts';
import { clientStanding, type ClientView } from '../../../viz/trace/clientView.ts';
import { ServiceReader } from '../../../viz/worker/serviceReader.ts';
import { execute } from '../../../viz/worker/execute.ts';
import { noFacts, type ServerView } from '../../../viz/trace/serverView.ts';
import { oneIn } from '../../support/amount.ts';
import { manyTroubles } from '../../viz/manyTroubles.ts';
import { replayOfRun } from '../../../tools/generate/gallery/replays.ts';

/** To read a whole log takes long: it is done after every this many events, and at the end. */
const LOGS_EVERY = 16;

/** A server knows the time only during its own events, so an expiry cannot be read at any other. */
const withoutExpiry = ({ service, ...facts }: ServerView['facts']) => ({
  ...facts,
  // What a server has learnt depends on its past. `falseNumbers.mjs` checks that.
  log: { ...facts.log, committedTo: 0 },
  service: { ...service, sessions: service.sessions.map(({ session }) => session) },
});

/** What the page shows of a server, and what is so. */
function shownOf(view: ServerView, withLog: boolean): unknown {
  const { id, isPaused, isLeaving, phase, facts } = view;
  const shown = withLog ? facts : { ...facts, log: noFacts.log };
  return {
    id,
    mode: modeShown(view),
    isPaused,
    phase: isLeaving ? 'leaving' : phase,
    facts: withoutExpiry(shown),
  };
}

function actualOf(states: ZabStates, id: number, withLog: boolean): unknown {
  const server = serverAt(states, id);
  const facts = factsOf(states, id, withLog ? undefined : noFacts.log, new ServiceReader().read(server, 0));
  // No entry of the trace says that a log writer has failed, so the page shows the role until it ends.
  const sound = server && { ...server, syncProcessor: { ...server.syncProcessor, isBroken: false } };
  const common = { id, mode: modeOf(sound), isPaused: states.isPaused(id), facts: withoutExpiry(facts) };
  if (server === null) return { ...common, phase: null };
  const { role } = server;
  const isClosing =
    (role.kind === 'leading' && role.step === 'closing') ||
    ((role.kind === 'following' || role.kind === 'observing') && role.stage.kind === 'closing');
  // The row of a leader's phase comes after the epoch is on disk.
  const isStoring = role.kind === 'leading' && role.step === 'storingCurrentEpoch';
  return { ...common, phase: isClosing ? 'leaving' : isStoring ? 'discovery' : phaseOf(server) };
}

const clientShown = (client: ClientView): unknown => ({
  server: client.link?.server ?? 0,
  isPaused: client.condition === 'paused',
  isConnected: clientStanding({ ...client, condition: 'running' }) === 'connected',
  waiting: client.waiting,
});

function clientIn(states: ZabStates, { id }: ClientView): unknown {
  const client = states.stateOf(id) as Client | null;
  const isPaused = states.isPaused(id);
  if (client === null) return { server: 0, isPaused, isConnected: false, waiting: [] };
  const { handle } = client;
  // Of two connections, the page shows that of the `write` step, which is the newer one.
  if (handle !== null && client.connection === null) {
    const { connection, isConnected, unanswered } = handle;
    const asked = unanswered.toJSON().filter(({ request }) => !ownRequests.includes(request.type));
    return {
      server: connection === null ? 0 : handle.server,
      isPaused,
      isConnected,
      waiting: asked.map(({ xid }) => xid),
    };
  }
  const { connection, isConnected, unanswered } = client;
  const server = connection === null ? 0 : client.server;
  return { server, isPaused, isConnected, waiting: unanswered.toJSON().map(({ xid }) => xid) };
}

/** What a client asks by itself is not shown. */
const ownRequests: readonly string[] = ['ping', 'setWatches', 'setWatches2'];

const runs = [...oneIn(4, stories, 1).map((story) => resolveScenario(story)), manyTroubles];

describe.each(runs.map((scenario) => [scenario.name, scenario] as const))('%s', (_name, scenario) => {
  it('is shown as it is: mode, phase, epochs, last zxid, disks, clients, messages on their way', () => {
    const { store, summary } = replayOfRun(execute(scenario));
    const run = beginRun(scenario);
    const trace = new Trace();
    run.world.trace = trace;
    while (run.step(scenario.run.untilUs)) {
      if (trace.length === 0) continue;
      const { servers, clients, network } = store.stateAfter(trace.length - 1);
      const states = run.world.states();
      // Without this file, the epoch comes from the log.
      const lacksEpoch = servers.some(({ id }) => !('currentEpoch' in states.diskOf(id).contents.cells));
      const withLog = run.world.eventCount % LOGS_EVERY === 0 || trace.length === store.length || lacksEpoch;
      const shown = [
        ...servers.map((server) => shownOf(server, withLog)),
        ...clients.map(clientShown),
        network.inFlight.length,
      ];
      const actual = [
        ...servers.map(({ id }) => actualOf(states, id, withLog)),
        ...clients.map((client) => clientIn(states, client)),
        run.world.inFlight().filter(({ kind }) => kind === 'message').length,
      ];
      if (equalValues(shown, actual)) continue;
      expect(shown, `after row ${trace.length - 1}`).toEqual(actual);
    }
    expect(summary.digest).toBe(run.world.digest());
  });
});

/** What `srvr` of the server would print as its mode. */
function modeShown({ isUp, isServing, state }: ServerView): string {
  if (!isUp || !isServing) return isUp ? 'looking' : 'down';
  const modes: Record<string, string> = { LEADING: 'leader', FOLLOWING: 'follower', OBSERVING: 'observer' };
  return modes[state ?? ''] ?? 'standalone';
}
