/** The verbs of one run that have failed, or whose fault found nothing to act on. */
import { disturbanceIn } from '../../model/client/faults/clientFault.ts';
import type { Fault } from '../../sim/index.ts';
import type { Account, Entry, Remark } from '../run/account/account.ts';
import type { LiveFault } from '../story/inputs/inputFaults.ts';
import type { LiveEnsemble } from './liveEnsemble.ts';

/** A test sends these to clean up, whether or not there is something to end. */
const ENDS: readonly Fault['kind'][] = ['start', 'resume', 'heal', 'release'];
/** More would not change the verdict. */
const NAMED_MAX = 20;
const VERB_CHARACTERS_MAX = 100;

type Why = 'live.verbFailed' | 'live.verbIdle';

export const isFailedVerb = ({ name }: Entry): boolean => name.startsWith('live.verbFailed ');

export class MissedVerbs {
  private readonly missed = new Map<string, Remark>();
  /** With the faults that each causes when it fires. */
  private readonly triggers: { readonly text: string; readonly faults: readonly Fault[] }[] = [];

  add(why: Why, text: string): void {
    if (this.missed.size < NAMED_MAX) this.missed.set(`${why} ${text}`, entryOf(why, text));
  }

  /** A verb that names several servers has happened if any of that has. */
  addGiven(text: string, given: readonly LiveFault[], ensemble: LiveEnsemble): void {
    const faults = given.flatMap(({ fault, afterUs }) => (afterUs === 0 ? [fault] : []));
    if (areIdle(faults, ensemble)) this.add('live.verbIdle', text);
    for (const fault of faults) {
      const what = fault.kind === 'command' ? disturbanceIn(fault)?.fault : undefined;
      if (what?.kind === 'arm' && typeof what.trigger.action !== 'string')
        this.triggers.push({ text, faults: what.trigger.action.map((later) => later.fault) });
    }
  }

  accountIn(ensemble: LiveEnsemble): Account {
    const idle = this.triggers.filter(({ faults }) => areIdle(faults, ensemble));
    return [...this.missed.values(), ...idle.map(({ text }) => entryOf('live.verbIdle', text))];
  }
}

function areIdle(all: readonly Fault[], ensemble: LiveEnsemble): boolean {
  const faults = all.filter(({ kind }) => !ENDS.includes(kind));
  return faults.length > 0 && faults.every((fault) => ensemble.wasIdle(fault));
}

function entryOf(id: Why, text: string): Remark {
  const verb = text.slice(0, VERB_CHARACTERS_MAX);
  return { kind: 'step', name: `${id} ${verb}`, outcome: 'missed', text: { id, params: { verb } } };
}
