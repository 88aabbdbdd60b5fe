/** What `zablab explore` prints. */
import { remarkText } from '../../../api/message.ts';
import {
  type Account,
  badIn,
  missedIn,
  type Remark,
  verdictOf,
} from '../../../scenarios/run/account/account.ts';
import type { CountedVerdict } from '../../../scenarios/run/propertyResults.ts';
import type { KnownBug } from '../../../scenarios/run/runResult.ts';
import type { ResolvedScenario } from '../../../scenarios/story/resolve/resolved.ts';
import { duration } from '../../../scenarios/text/format.ts';
import { type Bound, boundNames } from '../../../search/explore/bound.ts';
import type { Found } from '../../../search/explore/search.ts';
import type { Context } from '../../terminal/context.ts';
import { oneLine, shellWords } from '../../terminal/oneLine.ts';
import { commandLines } from '../../output/report/text.ts';
import { fullName } from '../../output/propertyText.ts';
import { knownBugLines, releaseText, withFixesText } from '../../output/releaseText.ts';
import { heldTexts } from '../../output/verdicts.ts';
import { table } from '../../terminal/table.ts';
import { wrap } from '../../terminal/width.ts';
import { type LeftOut, leftOutTexts } from './leftOut.ts';
import { exploreMessage } from './texts.ts';

export interface Explored {
  readonly story: string;
  readonly resolved: ResolvedScenario;
  readonly bound: Bound;
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
  /** States from which the search has not continued. */
  readonly waiting: number;
  /** The limit of virtual time; null without one. */
  readonly withinUs: number | null;
  /** An estimate of all states; null while less than a hundredth seems done. */
  readonly expected: number | null;
  /** Servers that the search has treated as interchangeable. */
  readonly interchangeable: readonly number[];
  readonly found: Found | null;
  readonly isShortest: boolean;
  readonly hasCapsule: boolean;
  /** The capsule; null if none is saved. */
  readonly file: string | null;
  /** The story to paste, if its capsule could not be saved. */
  readonly unsaved?: readonly string[];
  readonly knownBug: KnownBug | null;
  readonly properties: readonly CountedVerdict[];
  readonly leftOut: LeftOut;
  readonly account: Account;
}

/** Wider lines are hard to read. */
const COLUMNS_MAX = 100;

export function exploredLines(
  explored: Explored,
  { detail }: { readonly detail?: boolean },
  context: Context,
): readonly string[] {
  const { story, bound, states, steps, depth, found, isShortest, file } = explored;
  const paint = context.paint(context.io.stdout);
  const limits = boundNames.filter((name) => bound[name] > 0).map((name) => `${name}=${bound[name]}`);
  if (explored.withinUs !== null) limits.push(`within=${duration(explored.withinUs)}`);
  const { run, standIns } = explored.resolved;
  const release = withFixesText(releaseText(run.ensemble.release, standIns, context), run.ensemble, context);
  const heading = context.text(exploreMessage('explore.heading', { story: oneLine(story), limits }));
  const size = context.text(exploreMessage('explore.size', { states, steps, depth }));
  const lines = [paint.bold(`${heading} · ZooKeeper ${release}`), size];
  const servers = explored.interchangeable;
  if (servers.length > 0) lines.push(context.text(exploreMessage('explore.symmetry', { servers })));
  if (found === null) {
    const { account } = explored;
    const textOf = (remark: Remark): string => oneLine(remarkText(remark, context.language));
    const verdict =
      verdictOf(account) === 'passed'
        ? [paint.green(context.text(exploreMessage('explore.complete')))]
        : [
            ...badIn(account).map((remark) => paint.red(textOf(remark))),
            ...missedIn(account).map((remark) =>
              paint.yellow(context.text(exploreMessage('explore.noVerdict', { why: textOf(remark) }))),
            ),
          ];
    const blocks = [
      [
        context.text({ id: 'run.properties', params: {} }),
        heldTexts(explored.properties, detail === true, context, paint),
      ],
      [context.text(exploreMessage('left.label')), leftOutTexts(explored.leftOut, context)],
    ] as const;
    return [
      ...lines,
      ...verdict,
      '',
      ...table(blocks, Math.min(context.io.stdout.columns, COLUMNS_MAX), paint),
    ];
  }
  for (const name of found.properties) {
    const params = { property: fullName(name, context), steps: found.depth, isShortest };
    lines.push(paint.red(context.text(exploreMessage('explore.found', params))));
  }
  const columns = Math.min(context.io.stdout.columns, COLUMNS_MAX);
  lines.push(...knownBugLines(explored.knownBug, context).flatMap((line) => wrap(line, columns)));
  if (!explored.hasCapsule) lines.push(context.text(exploreMessage('explore.noCapsule')));
  if (explored.unsaved !== undefined) lines.push('', ...explored.unsaved.map((line) => `  ${line}`));
  if (file === null) return lines;
  const label = (id: 'fuzz.replay' | 'shrink.explain'): string => context.text(exploreMessage(id));
  return [
    ...lines,
    '',
    ...commandLines(
      [
        [label('fuzz.replay'), shellWords(['zablab', 'run', file])],
        [label('shrink.explain'), shellWords(['zablab', 'explain', file])],
      ],
      paint,
    ),
  ];
}
