/** What a step does to links, connections and messages, in the words of the kernel. */
import type { Fault, Target } from '../../../sim/index.ts';
import type { AuthoredFault, AuthoredTarget, FaultStep } from '../authored/authoredStep.ts';
import { whereOf } from '../shape/fields.ts';
import { micros, toLatency } from '../syntax/latencyText.ts';
import { messageFields } from '../words/messages.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { Cast } from './servers.ts';
import { pairOf, targetOf, targetsOf } from './targets.ts';
import { type FaultIn, faultsIn } from '../words/faults.ts';

const linkVerbs = faultsIn('link', 'message');

export type LinkVerb = FaultStep<FaultIn<'link' | 'message'>>;

export const isLinkVerb = (step: AuthoredFault): step is LinkVerb => linkVerbs.some((verb) => verb in step);

/** What is held under no name of its own. */
const HELD = 'held';

export function linkFaultsOf(step: LinkVerb, cast: Cast, path: Path): readonly Fault[] {
  if ('blockPort' in step) return blockedPortsOf(step, cast, path);
  if ('loseName' in step) return namesOf(targetsOf(step.loseName, cast, [...path, 'loseName']), cast.servers);
  if ('restoreName' in step) return namesOf(targetsOf(step.restoreName, cast, [...path, 'restoreName']), []);
  if (!('slow' in step)) return [linkFaultOf(step, cast, path)];
  const latency = step.latency === 'normal' ? null : toLatency(step.latency);
  const { servers } = cast;
  return targetsOf(step.slow, cast, [...path, 'slow']).flatMap((from, index, slow) =>
    servers
      // Each link once. A single server has only the one to itself, and later steps need this step's moment.
      .filter((to) => servers.length === 1 || !slow.slice(0, index + 1).includes(to))
      .map((to) => ({ kind: 'delay', from, to, ways: 'both', latency }) as const),
  );
}

const namesOf = (targets: readonly Target[], hiddenFrom: readonly number[]): readonly Fault[] =>
  targets.map((process) => ({ kind: 'name', process, hiddenFrom }));

function blockedPortsOf(step: FaultStep<'blockPort'>, cast: Cast, path: Path): readonly Fault[] {
  const { servers } = cast;
  return targetsOf(step.blockPort, cast, [...path, 'blockPort']).flatMap((to) =>
    servers
      .filter((from) => servers.length === 1 || from !== to)
      .map((from) => ({ kind: 'cut', from, to, ways: 'one', ...portOf(step) }) as const),
  );
}

const portOf = ({ port, refuse }: Pick<FaultStep<'cut'>, 'port' | 'refuse'>) => ({
  ...(port === undefined ? {} : { port }),
  ...(refuse === true ? { refuses: true } : {}),
});

type OneFaultVerb = Exclude<LinkVerb, FaultStep<'slow' | 'blockPort' | 'loseName' | 'restoreName'>>;

function linkFaultOf(step: OneFaultVerb, cast: Cast, path: Path): Fault {
  if ('cut' in step) {
    const ends = pairOf(step.cut, cast, [...path, 'cut']);
    return { kind: 'cut', ...ends, ways: step.ways ?? 'both', ...portOf(step) };
  }
  if ('partition' in step)
    return { kind: 'partition', sides: sidesOf(step.partition, cast, [...path, 'partition']) };
  if ('bridge' in step) {
    const through = targetOf(step.bridge, cast, [...path, 'bridge']);
    return { kind: 'bridge', among: targetsOf(step.among ?? 'all', cast, [...path, 'among']), through };
  }
  if ('ring' in step) return { kind: 'ring', among: targetsOf(step.ring, cast, [...path, 'ring']) };
  if ('majoritiesRing' in step)
    return {
      kind: 'majoritiesRing',
      among: targetsOf(step.majoritiesRing, cast, [...path, 'majoritiesRing']),
    };
  if ('flap' in step) {
    const { from, to } = pairOf(step.flap, cast, [...path, 'flap']);
    return { kind: 'flap', between: [from, to], downUs: micros(step.down), upUs: micros(step.up) };
  }
  if ('heal' in step) {
    if (step.heal === 'all') return { kind: 'heal', between: 'all' };
    const { from, to } = pairOf(step.heal, cast, [...path, 'heal']);
    return { kind: 'heal', between: [from, to] };
  }
  if ('delay' in step) {
    const latency = step.latency === 'normal' ? null : toLatency(step.latency);
    return {
      kind: 'delay',
      ...pairOf(step.delay, cast, [...path, 'delay']),
      ways: step.ways ?? 'both',
      latency,
    };
  }
  if ('hold' in step) return holdOf(step, cast, path);
  if ('letGo' in step) return { kind: 'release', name: step.letGo };
  if ('forget' in step) {
    const { from, to } = pairOf(step.forget, cast, [...path, 'forget']);
    return { kind: 'forget', between: [from, to] };
  }
  if ('dropPackets' in step)
    return {
      kind: 'loss',
      ...pairOf(step.dropPackets, cast, [...path, 'dropPackets']),
      ways: step.ways ?? 'both',
      lossPpm: Math.round(step.percent * 10_000),
    };
  const { from, to } = pairOf(step.reset, cast, [...path, 'reset']);
  return { kind: 'reset', between: [from, to] };
}

function holdOf(step: Extract<LinkVerb, { hold: unknown }>, cast: Cast, path: Path): Fault {
  const { message, nth, as = HELD } = step;
  const fault = { kind: 'hold', ...pairOf(step.hold, cast, [...path, 'hold']), name: as } as const;
  if (message === undefined) return nth === undefined ? fault : { ...fault, nth };
  const { type, ...fields } = message;
  const read = whereOf(messageFields(type), fields, 'messageField', cast);
  if ('problem' in read)
    throw new ScenarioError([...path, 'message', read.field], read.problem, { key: read.isKey });
  return { ...fault, where: { type, ...read.where }, ...(nth === undefined ? {} : { nth }) };
}

/** Every server is on a side. With a word among them, `leader`, only the run can tell. */
function sidesOf(
  sides: readonly (readonly AuthoredTarget[])[],
  cast: Cast,
  path: Path,
): readonly (readonly AuthoredTarget[])[] {
  const named: readonly AuthoredTarget[] = sides.flat();
  sides.forEach((side, sideIndex) =>
    side.forEach((target, index) => targetOf(target, cast, [...path, sideIndex, index])),
  );
  const leftOut = cast.servers.filter((id) => !named.includes(id) && !cast.spare.includes(id));
  if (leftOut.length > 0 && named.every((target) => typeof target === 'number'))
    throw new ScenarioError(path, { id: 'error.sidesLeaveOut', params: { servers: leftOut } });
  return sides;
}
