/** Draws a story whose faults never end, and replays it with only the faults that `diagnose` names. */
import { beginRun, resolveScenario, type Scenario } from '../../api/index.ts';
import { findCauses } from '../../apps/diagnose/remedies/findCause.ts';
import { applyChanges } from '../../scenarios/story/intervention/applyChanges.ts';
import { measure } from '../../apps/diagnose/remedies/measure.ts';
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import { troubleIn } from '../../scenarios/run/narration/faultRow.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { Attempts } from '../../scenarios/run/waiting/attempts.ts';
import { waitingIn } from '../../scenarios/run/waiting/waiting.ts';

const RELEASES = ['3.4.5', '3.4.14', '3.5.7', '3.6.4', '3.8.0', '3.9.5'];
const [FIRST_S, APART_S, UNTIL_S] = [5, 3, 150];

/** @returns Steps that belong together. */
function drawFault(choices: RandomChoices, ids: readonly number[]): readonly string[] {
  const [a, b, ...rest] = choices.shuffled(ids);
  const whileDown = (fault: string) => [`kill ${a}`, fault, `start ${a}`];
  const port = `${choices.pick(['election', 'quorum'])}${choices.pick(['', ' refuse'])}`;
  return choices.pick([
    ...[
      'kill',
      'kill',
      'powerOff',
      'pause',
      'restart',
      'newAddress',
      'loseName',
      'fillDisk',
      'failDisk',
      'bridge',
    ].map((verb) => [`${verb} ${a}`]),
    ...['cut', 'forget', 'reset'].map((verb) => [`${verb} ${a}-${b}`]),
    ...['newAddress', 'loseName', 'loseDisk'].map((verb) => whileDown(`${verb} ${a}`)),
    whileDown(`flipByte ${a} record 1`),
    whileDown(`ownAddress ${a} ${choices.pick(['unresolved', 'foreign', 'loopback'])}`),
    [`cut ${a}>${b}`],
    [`partition ${a},${b}|${rest.join()}`],
    [`blockPort ${a} ${port}`],
    [`blockPort all ${port}`],
    [`hang ${a} ${choices.pick(['main', 'sync', 'prep', 'commit'])}`],
    [`slowDisk ${a} 30s`],
    [`delay ${a}-${b} 30s`],
    [`dropPackets ${a}-${b} 20`],
    [`flap ${a}-${b} down 1s up 1s`],
    [`hold ${a}>${b} notification`],
    [`clock ${a} jump 10s`],
  ]);
}

/** @returns Null unless no write can succeed in the second half of the run. */
function stuck(story: Scenario, events = 30_000) {
  const run = measure(story, { events });
  const last = run?.outages.at(-1);
  return last?.untilUs === null && last.fromUs < (UNTIL_S * 1e6) / 2 ? run : null;
}

/** @returns Null if the story of this seed has no lasting outage. */
export function lastingOutage(seed: number) {
  const choices = new RandomChoices(String(seed), 'lasting outages');
  const ids = [1, 2, 3, 4, 5].slice(0, choices.pick([3, 3, 4, 5]));
  const release = choices.pick(RELEASES);
  const faults = Array.from({ length: choices.between(2, 6) }, (_, index) =>
    drawFault(choices, ids).map((step, part) => `${FIRST_S + APART_S * index}.${part}s ${step}`),
  );
  const storyOf = (steps: readonly string[]): Scenario =>
    applyChanges(
      { zablab: 3, ensemble: { servers: ids.length }, steps: [{ at: '0s', start: 'all' }] },
      [`release=${release}`, `until=${UNTIL_S}s`],
      ['2s write 1 /a=1 count 3', ...steps],
    );
  const story = storyOf(faults.flat());
  const run = stuck(story);
  if (run === null) return null;
  const lines = findCauses(story, run, 'outage').filter(
    (line) => troubleIn(line) !== null && line.id !== 'line.exited',
  );
  const named = faults.flatMap((steps, index) => {
    const isHold = (from: unknown, to: unknown) => steps[0]?.includes(`hold ${String(from)}>${String(to)}`);
    const own = lines.filter((line) =>
      line.id === 'line.held'
        ? isHold(line.params.from, line.params.to)
        : Math.floor(line.atUs / 1e6) === FIRST_S + APART_S * index,
    );
    // Of a firewall, only the rules that are named.
    const rules = own.flatMap(({ id, params, atUs }) =>
      id === 'line.portBlocked'
        ? `${atUs}us cut ${Number(params.from)}>${Number(params.to)} port ${params.port}${params.refuses ? ' refuse' : ''}`
        : [],
    );
    return own.length > rules.length ? steps : rules;
  });
  const resolved = resolveScenario(story);
  const waiting = waitingIn(new Attempts(resolved, beginRun(resolved, UNWATCHED)).play(run.endedAtUs));
  return {
    seed,
    release,
    servers: ids.length,
    all: faults.flat(),
    named,
    waiting,
    remains: stuck(storyOf(named), 300_000) !== null,
  };
}
