/** The answer to a section's question. Once the numbers of its election are changed, the run gives the answer. */
import type { JSX } from 'preact';
import { changesIn } from '../../../scenarios/story/link/changesIn.ts';
import { reasonsOf, useLadder } from '../../experiment/Ladder.tsx';
import { losersByFate } from '../../experiment/logFates.ts';
import { Terms } from '../../parts/Terms.tsx';
import type { Lab } from '../../state/lab.ts';
import { markingServers } from '../../words/serverNames.ts';
import type { Section } from './sections.ts';

export function Reply({ lab, section }: { readonly lab: Lab; readonly section: Section }): JSX.Element {
  const figure = new URLSearchParams(section.figure);
  const written = changesIn(figure).settings;
  const isChanged = Object.entries(lab.request.value.settings).some(([key, value]) => written[key] !== value);
  return (
    <p class="reply">
      {isChanged && figure.get('view') === 'election' ? <Outcome lab={lab} /> : section.answer}
    </p>
  );
}

function Outcome({ lab }: { readonly lab: Lab }): JSX.Element {
  const fates = markingServers(lab.words.value.rooms.election.fates);
  const election = useLadder(lab);
  if (election?.isOver !== true) return <>{lab.words.value.noLeader}</>;
  const leader = election.ladder.best;
  const sentences = [
    ...reasonsOf(lab, election.ladder),
    ...losersByFate(lab.replay.value?.summary.members ?? [], leader).map(({ fate, servers }) =>
      fates[fate]({ leader, servers }),
    ),
  ];
  return <Terms lab={lab} text={lab.words.value.oneAfterTheOther(sentences)} />;
}
