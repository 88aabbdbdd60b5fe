/**
 * The story format, as people write it: in YAML or JSON, or in TypeScript, checked by the compiler. Plain data
 * throughout. Times are text with a unit (`500us`, `20ms`, `1.5s`, `2m`); what the ensemble calls in milliseconds or ticks keeps
 * ZooKeeper's name and unit. `resolveScenario` turns it into the canonical form that a run is made of.
 */
import type { Show } from '../words/show.ts';
import type { BugMode } from '../../../model/index.ts';
import type { AuthoredEnsemble } from './authoredEnsemble.ts';
import type { AuthoredExpectation } from './authoredExpectation.ts';
import type { AuthoredInput } from './authoredInput.ts';
import type { AuthoredStep } from './authoredStep.ts';
import type { AuthoredLatency, Text, Time } from './values.ts';

export type { AuthoredLatency, Text, Time } from './values.ts';

export interface AuthoredNetwork {
  /** How long a message takes; by default `500us..1500us`. */
  readonly latency?: AuthoredLatency;
  /** How long unacknowledged data waits before its connection is given up. */
  readonly giveUp?: Time;
  /**
   * What becomes of packets while a link is cut or a host is off. `drop`: they are lost, and arrive with TCP's next retransmission.
   * `stall`: a proxy keeps them, and they arrive at once. By default `drop`.
   */
  readonly partitions?: 'drop' | 'stall';
  /** Latency of single links, one direction each. */
  readonly links?: readonly {
    readonly from: number;
    readonly to: number;
    readonly latency: AuthoredLatency;
  }[];
}

/** How long disk operations take. */
export interface AuthoredDisk {
  readonly append?: AuthoredLatency;
  readonly write?: AuthoredLatency;
  readonly save?: AuthoredLatency;
  readonly sync?: AuthoredLatency;
}

/** A story, whole. */
export interface Scenario {
  /** The version of this format. A story of format 1 or 2 is migrated to 3 when it is read. */
  readonly zablab: 1 | 2 | 3;
  /** Lower-case letters, digits and hyphens. A file without one is called by its file name. */
  readonly name?: string;
  /** What it is about, in a word or two: lists of stories may have headings. */
  readonly group?: string;
  readonly title?: Text;
  /** The question that the run answers. */
  readonly asks?: Text;
  /** The answer, in a sentence or two. It is shown after the run. */
  readonly answer?: Text;
  /** Where it comes from: paper and phase, class and method, issue. */
  readonly source?: string;
  /** What the page draws of it. */
  readonly show?: Show;
  readonly ensemble: AuthoredEnsemble;
  readonly network?: AuthoredNetwork;
  readonly disk?: AuthoredDisk;
  /** How long an item takes from one thread of a server to the next. */
  readonly handOver?: AuthoredLatency;
  /** 1 to 64 characters; by default `"1"`. */
  readonly seed?: string;
  readonly steps: readonly AuthoredStep[];
  /** Fixed values for random decisions: `1→3 PROPOSAL #2: 40ms`. All else is drawn as ever. */
  readonly decisions?: readonly string[];
  /** What clients and tests did in a run of `zablab serve --record`, in that order. */
  readonly recorded?: readonly AuthoredInput[];
  /** The format of the recording that `recorded` comes from; by default 1. */
  readonly recording?: 1 | 2 | 3;
  /** `as-released` (the default): the release as it was shipped; `fixed`: with zablab's fixes of the bugs that are still open. */
  readonly bugs?: BugMode;
  /** What must be true at the end. */
  readonly expect?: readonly AuthoredExpectation[];
  /** Properties that this story is expected to violate. */
  readonly breaks?: readonly string[];
  /** Keys of `zoo.cfg` that the story changes, and whose change is checked elsewhere. `ssl.*` stands for a family. */
  readonly notSimulated?: readonly string[];
  /** When `expect` is judged; by default at `until`, and without that five seconds after the last step with a time of its own. */
  readonly expectAt?: Time;
  /** The end. By default the run continues until its servers no longer change. */
  readonly until?: Time;
  /** Two numbers that change the digest, and nothing else. With them, a story that the page has saved without its expectations keeps its digest. */
  readonly digestSalt?: readonly number[];
}
