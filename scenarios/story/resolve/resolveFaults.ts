/** What a step does to the world, in the words of the kernel: one fault for each server that it names. */
import { releaseMeant } from '../../../model/index.ts';
import type { Fault, Plain, Target } from '../../../sim/index.ts';
import type { AuthoredFault, AuthoredTargets, FaultStep } from '../authored/authoredStep.ts';
import { type FaultIn, faultsIn } from '../words/faults.ts';
import { clientFaultsOf } from './resolveClientFaults.ts';
import { diskFaultsOf, isDiskVerb } from './resolveDiskFaults.ts';
import { isLinkVerb, linkFaultsOf } from './resolveLinkFaults.ts';
import { listeningMsOf } from './resolveEnsemble.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { type Cast, membersNamed } from './servers.ts';
import { targetsOf } from './targets.ts';
import { readTime } from '../syntax/time.ts';
import { millisOf } from './wholeMillis.ts';

/**
 * @param path - Of the step.
 * @throws ScenarioError when a step names a server that is not there.
 */
export function faultsOf(step: AuthoredFault, cast: Cast, path: Path): readonly Fault[] {
  if (isLinkVerb(step)) return linkFaultsOf(step, cast, path);
  if (isDiskVerb(step)) return diskFaultsOf(step, cast, path);
  return isClientVerb(step) ? clientFaultsOf(step, cast, path) : processFaultsOf(step, cast, path);
}

const CLIENT_VERBS = faultsIn('client');
const isClientVerb = (step: AuthoredFault): step is FaultStep<FaultIn<'client'>> =>
  CLIENT_VERBS.some((verb) => verb in step);

type ProcessVerb = FaultStep<FaultIn<'process'>>;

function processFaultsOf(step: ProcessVerb, cast: Cast, path: Path): readonly Fault[] {
  const each = (
    verb: string,
    targets: AuthoredTargets,
    fault: (process: Target) => Fault,
  ): readonly Fault[] => targetsOf(targets, cast, [...path, verb]).map(fault);

  const inUse = (targets: AuthoredTargets): AuthoredTargets =>
    targets === 'all' ? cast.servers.filter((id) => !cast.spare.includes(id)) : targets;
  if ('start' in step) {
    return each('start', inUse(step.start), (process) => ({
      kind: 'start',
      process,
      ...argumentOf(step, process, cast, path),
    }));
  }
  if ('restart' in step) {
    return each('restart', inUse(step.restart), (process) => ({
      kind: 'restart',
      process,
      ...argumentOf(step, process, cast, path),
    }));
  }
  if ('kill' in step) return each('kill', step.kill, (process) => ({ kind: 'kill', process }));
  if ('powerOff' in step) {
    const { unsynced = 'lost' } = step;
    return each('powerOff', step.powerOff, (process) => ({ kind: 'powerOff', process, unsynced }));
  }
  if ('pause' in step) return each('pause', step.pause, (process) => ({ kind: 'pause', process }));
  if ('resume' in step) return each('resume', step.resume, (process) => ({ kind: 'resume', process }));
  if ('newAddress' in step)
    return each('newAddress', step.newAddress, (process) => ({ kind: 'move', process }));
  if ('lag' in step) {
    const command = { do: 'lag', us: signedMicros(step.upTo) };
    return each('lag', step.lag, (process) => ({ kind: 'command', process, command }));
  }
  if ('settle' in step) {
    const processes = targetsOf(step.settle, cast, [...path, 'settle']);
    return [{ kind: 'settle', processes, apart: cast.servers.filter((id) => !processes.includes(id)) }];
  }
  return each('clock', step.clock, (process) => ({
    kind: 'clock',
    process,
    ...(step.rate === undefined ? {} : { ratePpm: Math.round(step.rate * 1_000_000) }),
    ...(step.jump === undefined ? {} : { jumpUs: signedMicros(step.jump) }),
  }));
}

/** The command line of a start (`StartArgument` of the model); nothing, where the step says nothing. */
function argumentOf(
  step: Extract<ProcessVerb, { start: unknown } | { restart: unknown }>,
  process: Target,
  cast: Cast,
  path: Path,
): { readonly argument?: Plain } {
  const { release, startup, listening, myid } = step;
  const zooCfg = newZooCfgOf(step, process, cast, path);
  const startupMs = startup === undefined ? 0 : millisOf(startup, [...path, 'startup']);
  const argument = {
    ...(release === undefined ? {} : { release: releaseMeant(release) }),
    ...(startup === undefined ? {} : { startupMs }),
    ...(listening === undefined
      ? {}
      : { listeningMs: listeningMsOf(listening, startupMs, [...path, 'listening']) }),
    ...(zooCfg === undefined ? {} : { zooCfg }),
    ...(myid === undefined ? {} : { myid }),
  };
  return Object.keys(argument).length === 0 ? {} : { argument };
}

/** What a server finds in its `zoo.cfg` from this start on; undefined: what it found before. */
function newZooCfgOf(
  { zooCfg, members }: Extract<ProcessVerb, { start: unknown } | { restart: unknown }>,
  process: Target,
  cast: Cast,
  path: Path,
): Plain | undefined {
  const own = {
    ...(members === undefined ? {} : { servers: membersNamed(members, cast, [...path, 'members']) }),
    ...(cast.firstEdition === null ? {} : { edition: cast.firstEdition + Number(path[1]) }),
  };
  if (zooCfg === undefined) return members === undefined ? undefined : own;
  const at = [...path, 'zooCfg'];
  if (typeof process !== 'number') throw new ScenarioError(at, { id: 'error.zooCfgNeedsId', params: {} });
  return { ...cast.readZooCfg(zooCfg, process, at), ...own };
}

function signedMicros(time: string): number {
  const us = readTime(time);
  if (typeof us !== 'number') throw new TypeError('times are checked before they are converted');
  return us;
}
