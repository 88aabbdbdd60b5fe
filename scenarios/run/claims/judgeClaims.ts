/** Judges a story with claims of the user. If one of them is still due at its end, a longer story shows whether it comes true in time. */
import type { ZabProcess } from '../../../model/index.ts';
import type { Property } from '../../../sim/index.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { resolveScenario } from '../../story/resolve/resolve.ts';
import { TIME_US_MAX } from '../../story/syntax/time.ts';
import { duration } from '../../text/format.ts';
import { propertyEntries } from '../account/accountOf.ts';
import { type Entry, together } from '../account/account.ts';
import { type Judged, judgeStory } from '../judge.ts';
import { doubtIn } from '../ownFinding.ts';
import { playStory } from '../play.ts';
import type { ZabRun } from '../runWith.ts';

/** An excuse, such as a packet that waits to be sent again, can move a deadline. */
const EXTENSIONS_MAX = 4;

/** The time for such an excuse to end by itself. */
const EXCUSE_US = 120_000_000;

const casesOf = (run: ZabRun, name: string): number =>
  run.verdicts().find((one) => one.name === name)?.exercised ?? 0;

/** @returns `story` is the one that has the failure. */
export function judgeClaims(
  story: Scenario,
  claims: readonly Property<ZabProcess>[],
  options: Parameters<typeof judgeStory>[1] = {},
): Judged & { readonly story: Scenario } {
  const resolved = resolveScenario(story);
  const properties = [...claims, ...(options.parts?.properties ?? [])];
  const judged = judgeStory(resolved, { ...options, parts: { ...options.parts, properties } });
  let { account } = judged;
  if (judged.failure !== null || judged.isCutShort) return { ...judged, story };
  for (const claim of claims) {
    const { name } = claim;
    const { untilUs: endUs, expectAtUs = endUs } = resolved.run;
    let { run } = judged;
    for (let count = 0; count < EXTENSIONS_MAX; count++) {
      const { isOpen = false, dueUs } = doubtIn(run.ghostOf(name)) ?? {};
      if (!isOpen || dueUs === undefined) break;
      const untilUs = 1_000 * Math.ceil((Number.isFinite(dueUs) ? dueUs + 1 : endUs + EXCUSE_US) / 1_000);
      if (untilUs <= run.world.nowUs || untilUs > TIME_US_MAX) break;
      const longer = { ...story, expectAt: duration(expectAtUs), until: duration(untilUs) };
      const parts = { properties: [claim], isUnchecked: true, skipsOutages: true };
      const played = playStory(resolveScenario(longer), { property: name, parts });
      if (played.failure !== null) {
        const bad = propertyEntries(played.run, []);
        return {
          ...judged,
          story: longer,
          failure: played.failure,
          account: [...account.filter(isNot(name)), ...bad],
        };
      }
      ({ run } = played);
      // A claim may be due again by then.
      const isPaid = casesOf(run, name) > casesOf(judged.run, name);
      const paid = isPaid ? [{ kind: 'invariant', name, outcome: 'seen' } as const] : [];
      account = together(account.filter(isNot(name)), propertyEntries(run, []), paid);
      if (isPaid || played.isCutShort) break;
    }
  }
  return { ...judged, account, story };
}

const isNot =
  (name: string) =>
  (entry: Entry): boolean =>
    entry.kind !== 'invariant' || entry.name !== name;
