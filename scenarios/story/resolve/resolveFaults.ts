/** What a step does to the world, in the words of the kernel: one fault for each server that it names. */
import { releaseMeant } from '../../../model/index.ts';
import type { Fault, Plain, Target } from '../../../sim/index.ts';
import type { AuthoredFault, AuthoredTargets, FaultStep } from '../authored/authoredStep.ts';
import type { FaultIn } from '../words/faults.ts';
import { diskFaultsOf, isDiskVerb } from './resolveDiskFaults.ts';
import { isLinkVerb, linkFaultsOf } from './resolveLinkFaults.ts';
import { listeningMsOf } from './resolveEnsemble.ts';
import { type Path, ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { type Cast, membersNamed } from './servers.ts';
import { targetsOf } from './targets.ts';
import { clip, readTime } from '../syntax/time.ts';
import { millisOf } from './wholeMillis.ts';

/**
 * @param path - Of the step.
 * @throws ScenarioError when a step names a server that is not there.
 */
export function faultsOf(step: AuthoredFault, cast: Cast, path: Path): readonly Fault[] {
  if (isLinkVerb(step)) return linkFaultsOf(step, cast, path);
  if (isDiskVerb(step)) return diskFaultsOf(step, cast, path);
  return processFaultsOf(step, cast, path);
}

type ProcessVerb = FaultStep<FaultIn<'process' | 'client'>>;

function processFaultsOf(step: ProcessVerb, cast: Cast, path: Path): readonly Fault[] {
  const each = (
    verb: string,
    targets: AuthoredTargets,
    fault: (process: Target) => Fault,
  ): readonly Fault[] => targetsOf(targets, cast, [...path, verb]).map(fault);

  if ('start' in step) {
    return each('start', step.start, (process) => ({
      kind: 'start',
      process,
      ...argumentOf(step, process, cast, path),
    }));
  }
  if ('restart' in step) {
    return each('restart', step.restart, (process) => ({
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
  if ('expire' in step) {
    // Only the run knows which server leads, and which has local sessions.
    const command = { do: 'expire', session: sessionOf(step.expire, [...path, 'expire']) };
    return each('expire', 'all', (process) => ({ kind: 'command', process, command }));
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

/** @returns `all`, or the id as servers write it. @throws ScenarioError if it is neither. */
export function sessionOf(text: string, path: Path): string {
  if (text === 'all') return text;
  if (/^0x[0-9a-f]{1,16}$/i.test(text)) return `0x${BigInt(text).toString(16)}`;
  throw new ScenarioError(path, { id: 'error.badSession', params: { found: clip(text) } });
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
  const own = members === undefined ? {} : { servers: membersNamed(members, cast, [...path, 'members']) };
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
