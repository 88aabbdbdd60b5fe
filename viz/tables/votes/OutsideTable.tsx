/** Votes of servers that already have a leader, as a table. */
import type { JSX } from 'preact';
import { zxidAsPair } from '../../../model/zxid.ts';
import type { Lab } from '../../state/lab.ts';
import type { VoteRow } from './votesView.ts';
import { ScrollTable } from '../../parts/ScrollTable.tsx';

export interface OutsideProps {
  readonly lab: Lab;
  readonly label: string;
  readonly votes: readonly (VoteRow['outside'][number] & { readonly id: number })[];
}

export function OutsideTable({ lab, label, votes }: OutsideProps): JSX.Element {
  const words = lab.words.value.rooms.outside;
  return (
    <>
      <p class="quiet">{words.help}</p>
      {votes.length === 0 ? (
        <p>{words.none}</p>
      ) : (
        <ScrollTable label={label} headings={Object.values(words.columns)}>
          {votes.map(({ id, from, state, vote, round }) => (
            <tr key={`${id} ${from}`}>
              <th scope="row">{id}</th>
              <td>{from}</td>
              <td>{state}</td>
              <td>{vote.leader}</td>
              <td>{round}</td>
              <td>{zxidAsPair(vote.zxid)}</td>
              <td>{vote.peerEpoch}</td>
            </tr>
          ))}
        </ScrollTable>
      )}
    </>
  );
}
