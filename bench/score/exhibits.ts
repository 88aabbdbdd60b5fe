/** The bugs of the score: how each is searched, and how soon it should be found. */
import { type Release, type ReleaseRules, type VariantName, variantNames } from '../../model/index.ts';
import type { ProfileName } from '../../scenarios/index.ts';

/** How many runs a search may take at most. */
export const runsMax = { easy: 1_000, medium: 20_000, hard: 200_000 } as const;
type Difficulty = keyof typeof runsMax;

export interface Exhibit {
  readonly name: string;
  readonly variants: readonly VariantName[];
  /** Of a bug without a variant: the rules of an old release that the default release gets. */
  readonly rules?: Partial<ReleaseRules>;
  /** Another bug, without which it cannot occur. Only a property counts that holds in the same run with that one alone. */
  readonly needs?: VariantName;
  readonly difficulty: Difficulty;
  readonly profile: ProfileName;
  /** Where the default release cannot show the bug. */
  readonly release?: Release;
  /** It violates nothing; this situation never occurs with it. */
  readonly never?: string;
}

/** By what a schedule has to do: nothing special, a fault within a certain phase, or one between two writes. A bug between two classes is in the stricter one. */
const difficulties: Readonly<Record<Difficulty, readonly VariantName[]>> = {
  easy: [
    'ZOOKEEPER-1419',
    'ZOOKEEPER-975',
    'half-is-a-quorum',
    'decide-without-quorum',
    'count-any-round',
    'never-change-vote',
    'ignore-higher-rounds',
    'no-finalize-wait',
    'ignore-decided-servers',
    'ZOOKEEPER-335',
    'ZOOKEEPER-1343',
    'ZOOKEEPER-2959',
    'epoch-is-round',
    'bump-zxid-before-quorum',
    'vote-ignores-zxid',
    'vote-by-id',
    'watch-gap',
    'ZOOKEEPER-2845',
    'log-writer-first',
    'ZOOKEEPER-4394',
    'ZOOKEEPER-3023',
    'ZOOKEEPER-4712',
    'ZOOKEEPER-2355',
    'ZOOKEEPER-962',
    'ZOOKEEPER-1154',
    'ZOOKEEPER-1156',
    'ZOOKEEPER-1319',
    'ZOOKEEPER-1136',
    'ZOOKEEPER-1551',
    'no-trunc',
    'skip-initial-history',
    'commit-out-of-order',
    'no-rollover',
    'epoch-not-in-zxid',
    'no-step-down',
    'ZOOKEEPER-2247',
    'deliver-at-proposal',
    'apply-twice',
    'ZOOKEEPER-1208',
    'clock-of-each-server',
    'expiry-outlives-role',
    'sessions-not-taken-over',
    'timeouts-not-restarted',
    'ignore-zxid-seen',
    'answer-before-event',
    'ZOOKEEPER-480',
    'ZOOKEEPER-1144',
    'ZOOKEEPER-1270',
    'ZOOKEEPER-596',
    'ZOOKEEPER-1367',
    'ZOOKEEPER-1412',
    'replay-one-more',
    'learners-expire',
    'local-sync',
    'ZOOKEEPER-1514',
    'ZOOKEEPER-3911',
    'ack-before-sync',
  ],
  medium: [
    'keep-every-connection',
    'ZOOKEEPER-1192',
    'forget-accepted-epoch',
    'forget-current-epoch',
    'ZOOKEEPER-1282',
    'ZOOKEEPER-1549',
    'observers-count',
    'commit-queue-survives',
    'ack-outlives-log',
    'ZOOKEEPER-4882',
    'trunc-of-committed',
    'snap-keeps-log',
    'child-lost-in-replay',
    'ZOOKEEPER-1496',
    'ZOOKEEPER-3125',
    'ZOOKEEPER-3145',
    'ZOOKEEPER-4643',
    'ZOOKEEPER-4646',
    'ZOOKEEPER-3642',
    'ZOOKEEPER-2099',
  ],
  hard: ['ZOOKEEPER-5094', 'trunc-keeps-next'],
};

const ofClients: readonly VariantName[] = [
  'ZOOKEEPER-1208',
  'clock-of-each-server',
  'expiry-outlives-role',
  'sessions-not-taken-over',
  'timeouts-not-restarted',
  'ignore-zxid-seen',
  'answer-before-event',
  'watch-gap',
  'child-lost-in-replay',
  'ZOOKEEPER-1367',
  'ZOOKEEPER-1412',
  'ZOOKEEPER-1496',
  'ZOOKEEPER-3125',
  'ZOOKEEPER-3145',
  'replay-one-more',
  'learners-expire',
  'local-sync',
];

const ofDisks: readonly VariantName[] = ['ZOOKEEPER-2247', 'ZOOKEEPER-596'];

const releases: Readonly<Partial<Record<VariantName, Release>>> = {
  'log-writer-first': '3.8.0',
  'ZOOKEEPER-1551': '3.4.5',
};

/** Rules that ZooKeeper is safe without, and slower: the situation that never occurs when they are missing. */
const harmless: Readonly<Partial<Record<VariantName, string>>> = {
  'no-finalize-wait': 'finalize wait renewed',
  'keep-every-connection': 'challenge lost',
};

const needed: Readonly<Partial<Record<VariantName, VariantName>>> = {
  'ZOOKEEPER-5094': 'trunc-of-committed',
};

/** An old name of another variant. */
const isAlias = (name: VariantName): boolean => name === 'ZOOKEEPER-4541';

const ofVariants: readonly Exhibit[] = variantNames
  .filter((name) => !isAlias(name))
  .map((name) => {
    const known = (['easy', 'medium', 'hard'] as const).find((one) => difficulties[one].includes(name));
    if (known === undefined) throw new Error(`bench/score/exhibits.ts: how hard is ${name} to find?`);
    const release = releases[name];
    const never = harmless[name];
    const needs = needed[name];
    return {
      name,
      variants: needs === undefined ? [name] : [name, needs],
      ...(needs === undefined ? {} : { needs }),
      difficulty: known,
      profile: ofClients.includes(name) ? 'sessions' : ofDisks.includes(name) ? 'disk' : 'everything',
      ...(release === undefined ? {} : { release }),
      ...(never === undefined ? {} : { never }),
    };
  });

const ofRules = (name: string, difficulty: Difficulty, rules: Partial<ReleaseRules>): Exhibit => ({
  name,
  difficulty,
  profile: 'everything',
  variants: [],
  rules,
});

export const exhibits: readonly Exhibit[] = [
  ...ofVariants,
  ofRules('ZOOKEEPER-1732', 'easy', { wholeVotesCompared: true, votesOfEpoch: false }),
  ofRules('ZOOKEEPER-3104', 'medium', { newLeaderBeforeSnapshot: true }),
];

/** Bugs of ZooKeeper that the tests have a minimised story for: how long a search takes is compared with whole runs. */
export const compared: readonly string[] = [
  'ZOOKEEPER-335',
  'ZOOKEEPER-962',
  'ZOOKEEPER-1154',
  'ZOOKEEPER-1156',
  'ZOOKEEPER-1192',
  'ZOOKEEPER-1282',
  'ZOOKEEPER-2355',
  'ZOOKEEPER-2845',
  'ZOOKEEPER-2959',
  'ZOOKEEPER-3911',
  'ZOOKEEPER-4394',
  'ZOOKEEPER-4646',
  'ZOOKEEPER-4712',
];
