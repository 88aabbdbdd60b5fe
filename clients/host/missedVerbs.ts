/** The verbs of one run: those that have failed or found nothing to act on, and those whose effect the account of the run judges. */
import type { Account, Remark } from '../../scenarios/run/account/account.ts';
import {
  type GivenVerb,
  missedVerb,
  VERB_CHARACTERS_MAX,
  VERBS_NAMED_MAX,
} from '../../scenarios/run/account/steps.ts';
import type { LiveFault } from '../../scenarios/story/inputs/inputFaults.ts';

const FAILED = 'live.verbFailed';

const isChange = ({ fault }: LiveFault): boolean =>
  fault.kind === 'command' && (fault.command as { readonly do?: string }).do === 'change';

export class MissedVerbs {
  readonly given: GivenVerb[] = [];
  private readonly missed = new Map<string, Remark>();

  get account(): Account {
    return [...this.missed.values()];
  }

  addFailed(text: string): void {
    const verb = text.slice(0, VERB_CHARACTERS_MAX);
    this.add({
      kind: 'step',
      name: `${FAILED} ${verb}`,
      topic: 'failedVerb',
      outcome: 'missed',
      text: { id: FAILED, params: { verb } },
    });
  }

  addIdle(text: string): void {
    this.add(missedVerb(text, { why: 'idle' }));
  }

  addGiven(text: string, given: readonly LiveFault[]): void {
    // A change of the tree is answered with its result, and a test may make millions.
    if (given.length > 0 && given.every(isChange)) return;
    this.given.push({ text, faults: given.flatMap(({ fault, afterUs }) => (afterUs === 0 ? [fault] : [])) });
  }

  private add(remark: Remark): void {
    if (this.missed.size < VERBS_NAMED_MAX) this.missed.set(remark.name, remark);
  }
}
