/** Recorded results that were wrong. The changelog lists each kind. */

export interface Correction {
  readonly code?: number;
  /** The commit whose file of this name is meant; by default, each. */
  readonly of?: string;
  /** Lists of the JSON document that are empty now. */
  readonly empty?: readonly string[];
  /** Fields of the JSON document that were null, with the type that they have now. */
  readonly filled?: Readonly<Record<string, string>>;
  /** It draws other runs now. */
  readonly hasOtherDigest?: true;
}

/** By the beginning of the command line. */
const corrections: readonly (readonly [RegExp, Correction])[] = [
  // It was refused for lack of a story, and now plays an election.
  [/^run$/, { code: 0 }],
  // It was refused because its run passes, and now says why each leader won.
  [/^explain pair\.yaml$/, { code: 0 }],
  // A procedure now ends soon after its last wait.
  [/^run procedure\.yaml/, { hasOtherDigest: true }],
  // Its read waits for an event that never comes.
  [/^run everything\.yaml/, { code: 3 }],
  // Its only run with a fault ends in a connection error, so none has passed.
  [/^fuzz --exec node client\.cjs once .*--tolerate/, { code: 3 }],
  // `--do` drops the expectations of a built-in story.
  [/^run fresh-five .*--do /, { empty: ['expectations'] }],
  // The seeds of the default profile were never promised: they change as the search improves.
  [/^fuzz --json --runs 2 --set tickTime=500/, { hasOtherDigest: true }],
  // Server 2 is killed during the sync of its epoch, and now keeps the old one.
  [
    /^fuzz --json --profile network --search phases --servers 3 --runs 2 --shard 1\/2/,
    { hasOtherDigest: true },
  ],
  // A leader's half tick falls into the writing of a configuration, and now waits for it.
  [/^fuzz --json --profile reconfig --runs 2 /, { hasOtherDigest: true }],
  // A learner now reports a new session before it is committed.
  [/^fuzz --json --profile sessions --serv/, { hasOtherDigest: true }],
  // Before 3.6 a read waits for the writes of other sessions, too.
  [/^run members\.mjs --release 3\.4\.14/, { hasOtherDigest: true }],
  // It has always lost a write, but the property missed that, so its `breaks` lack "nothing answered is lost".
  [/^run written\.yaml/, { code: 1, of: '0fdc2829' }],
  // An invariant now has the runs of its story's search, in which nothing is missed.
  [/^fuzz named\.mjs --runs 2 /, { empty: ['checked[].missed'], hasOtherDigest: true }],
  // The limits of a module were missing.
  [/^fuzz claims\.mjs /, { filled: { faultKinds: 'array' } }],
  // It saved no capsule, so it had no command that replays one.
  [/^run (?:throws\.mjs|lock\.mts) --fuzz/, { filled: { 'checked[].failures[].commands.replay': 'string' } }],
];

export const correctionOf = (line: string): Correction =>
  corrections.find(([pattern]) => pattern.test(line))?.[1] ?? {};

/** These keys of a story have always been optional. A shortened story now has them only if its failure needs fixed delays. */
export const isOfFixedDelays = (path: string): boolean => /(?:^|\.)story\.(?:network|disk)\b/.test(path);
