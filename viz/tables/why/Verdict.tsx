/** The headline: who leads, and why. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import type { Lab } from '../../app/lab.ts';
import { Badge } from '../../picture/Badge.tsx';
import { countDrawing } from '../../app/counters.ts';
import { Terms } from '../../learn/terms/Terms.tsx';
import { hasOutageAt, leadershipAt } from '../../trace/leadership.ts';
import { Changes } from './Changes.tsx';
import { verdictOf } from './verdict.ts';

/** While a lesson asks what will happen, the headline does not say whether writes succeed. */
export const isGuessing = signal(false);

export function Verdict({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const shown = lab.shown.value;
  countDrawing('verdict');
  if (shown === null) return null;
  const { state, replay, i } = shown;
  const { cast, leaders } = replay.summary;
  const leadership = leadershipAt(leaders, i);
  const own = lab.words.value;
  const words = isGuessing.value ? { ...own, leadsCutOff: own.leads } : own;
  const verdict = verdictOf(state, cast, leadership, words, hasOutageAt(replay, i));
  const { leader, isEstablished, badge, headline, because } = verdict;
  return (
    <section class="verdict" data-leader={leader ?? ''} data-established={isEstablished}>
      <h2 id="headline">
        <Badge look={badge.look} fill={badge.fill} />
        <span>
          <Terms text={headline} />
        </span>
      </h2>
      <p id="because" hidden={isGuessing.value}>
        <Terms text={because} />
      </p>
      <Changes lab={lab} />
    </section>
  );
}
