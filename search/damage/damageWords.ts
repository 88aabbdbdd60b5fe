/** The words of the view of damage: English. */
import { grouped, list } from '../../scenarios/text/format.ts';
import { names } from '../../scenarios/text/narration/phrases.ts';
import type { NeededSetting } from './neededSettings.ts';

/** The bug behind a violation. */
export interface BugBehind {
  readonly names: readonly string[];
  /** In which it ran. */
  readonly release: string;
  /** `switchedOn`: the story puts it back. `open`: no release has a fix. `release`: a modelled one with the fix. */
  readonly fix: { readonly release: string } | 'switchedOn' | 'open';
}

export const damageInEnglish = {
  logs: 'Logs',
  trees: 'Znodes',
  values: 'At the violation',
  violated: (time: string, claim: string) => `Violated at ${time}: ${claim}`,
  epoch: (epoch: number) => `, epoch ${epoch}`,
  server: (id: number) => `Server ${id}`,
  roles: {
    down: 'down',
    looking: 'no leader',
    elected: 'elected',
    leading: 'leader',
    following: 'follower',
    observing: 'observer',
    standalone: 'standalone',
  },
  standings: { applied: '', logged: 'in the log only', removed: 'removed', missing: 'missing', read: '' },
  noChange: 'no change',
  sessions: { opened: 'session opened', closed: 'session closed' },
  createSession: 'the opening of a session',
  closeSession: 'the end of a session',
  marked: 'marked',
  story: (needs: readonly string[]) =>
    `The story${needs.length === 0 ? '' : `, which needs ${list(needs, 'en')}`}`,
  likewise: (servers: readonly number[]) => `; the same for ${names(servers)}`,
  loop: (from: string, times: number) =>
    `The steps since ${from} now repeat; this is turn ${grouped(times + 1)} of that loop`,
  waits: (texts: readonly string[]) => texts.join('; '),
  repeats: (times: number) => `The servers repeat the same steps, ${grouped(times)} times`,
  stalls: 'From here on, no write can succeed',
  violates: (claim: string, how?: string) => `This violates "${claim}"${how === undefined ? '' : `: ${how}`}`,
  fails: (error: string) => `The run fails: ${error}`,
  aside: (text: string) => ` (${text})`,
  ruleThrows: (thrown: string) => `A rule throws ${thrown}`,
  assertionFails: (claim: string) => `An assertion fails: ${claim}`,
  bugActs: 'Here the bug acts.',
  bugActsInLoop: 'Here the bug acts, in one turn of the loop.',
  waitsWithFix: 'With the fix, the server does nothing more in this step.',
  notHereWithFix: 'With the fix, the server does not do this here.',
  /** With the fix from the start, the run may not have come here. */
  withFix: (text: string, from: string | null, at: string | null) =>
    `If the bug were fixed ${from === null ? 'at this moment' : `at ${from}`}, this would happen instead${at === null ? '' : ` at ${at}`}: "${text}"`,
  notWithFix: (text: string) => `With the fix this does not happen: ${text}`,
  usual: ({ name, value, usual, isTiming }: NeededSetting) =>
    `${name} = ${value} (default: ${usual})${isTiming ? ', for which its steps are timed' : ''}`,
  differentLists: (
    lists: readonly { readonly servers: readonly number[]; readonly voters: readonly number[] }[],
  ) =>
    `The servers have different lists of voters, whose quorums need not have a server in common: ${lists
      .map(
        ({ servers, voters }) =>
          `${list(servers, 'en')} ${servers.length === 1 ? 'lists' : 'list'} [${voters.join(', ')}]`,
      )
      .join('; ')}.`,
  inRounds: (isLeaderLast: boolean) =>
    ` Add or remove one server at a time, and restart all servers with that list${isLeaderLast ? ', the leader last,' : ''} before the next.`,
  isPlanned: (properties: string) =>
    ` If that is planned, and all clients are stopped meanwhile, add "breaks: [${properties}]" to the story.`,
  differentWeights: (sets: readonly (readonly number[])[], isRollout: boolean) =>
    `The files of the servers have different groups or weights, whose quorums need not have a server in common (${sets.map((ids) => list(ids, 'en')).join(' against ')}). ${isRollout ? 'They must differ while the new file is rolled out.' : 'Give all servers the same group and weight lines.'}`,
  budgetRanOut: 'Replays need more events than their limit, so a cause or a remedy may be missing here.',
  goesAway: (bugs: readonly string[]) =>
    `The failure goes away without ${list(bugs, 'en')}, but perhaps only because the timing changes.`,
  noBug: (verbs: readonly string[]) =>
    `ZooKeeper relies on disks to keep what they have synced, but in this story a disk loses synced data (${verbs.join(', ')}). This is not a bug.`,
  wrongStep: (p: Readonly<Record<'verb' | 'key' | 'value' | 'safer', string>>) =>
    `The wrong step is the ${p.verb} with "${p.key}: ${p.value}". With "${p.key}: ${p.safer}", the same story passes.`,
  alsoNeeds: (bugs: readonly string[]) =>
    `To fail as shown, the story also needs ${list(bugs, 'en')} to be unfixed.`,
  damagesFiles: (servers: readonly number[]) =>
    `The story damages the files of ${list(servers, 'en')}, and ZooKeeper does not repair them. This is not a bug. Bring one server back before the next loses its files.`,
  stopsTooEarly: (isEnabled: boolean) =>
    `The story stops a server although its reconfig has not taken effect. ${isEnabled ? '' : 'Set reconfigEnabled=true. '}Check the reply to each reconfig, and /zookeeper/config, before the next step.`,
  settings: (needs: readonly NeededSetting[]) =>
    `This failure comes from the setting of ${needs.map(({ name }) => name).join(' and ')}: with the default, it does not happen.`,
  empty: 'All logs are empty.',
  bug: (p: {
    names: readonly string[];
    release: string;
    isSwitchedOn: boolean;
    fix: string | null;
  }): string =>
    `${list(p.names, 'en')}, ${p.isSwitchedOn ? 'injected into the model of' : 'in'} ZooKeeper ${p.release}${p.fix === null ? '' : `; ${p.fix}`}`,
};
