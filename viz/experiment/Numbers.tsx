/** An election as a table of numbers to change, for an embedded figure. The run says who wins, and which column decides. */
import type { JSX } from 'preact';
import { counterOf, epochOf, zxidAsPair } from '../../model/zxid.ts';
import { ServerName } from '../parts/ServerName.tsx';
import { Terms } from '../parts/Terms.tsx';
import type { Lab } from '../state/lab.ts';
import type { Member } from '../trace/protocol.ts';
import { markingServers } from '../words/serverNames.ts';
import { ladderText, useLadder } from './Ladder.tsx';
import './numbers.css';

type Fact = 'round' | 'epoch' | 'zxid';

const RUNGS = { round: 'round', epoch: 'peerEpoch', zxid: 'zxid' } as const;
const ENTRIES_MAX = 6;

export function Numbers({ lab }: { readonly lab: Lab }): JSX.Element {
  const words = markingServers(lab.words.value);
  const own = lab.words.value.rooms.settings;
  const [members, layers] = [lab.replay.value?.summary.members ?? [], lab.layers.value];
  const found = useLadder(lab);
  const winner = found?.isOver === true ? found.ladder.best : null;
  const deciding =
    winner === null ? null : found?.ladder.rungs.find(({ standing }) => standing === 'decides')?.name;
  // The table itself says who does not start.
  const absent = found?.absent.filter(({ why }) => why !== 'notStarted') ?? [];
  const facts = [
    ...(layers.has('rounds') ? (['round'] as const) : []),
    ...(layers.has('epochs') || !lab.isFigure.value ? (['epoch'] as const) : []),
    'zxid',
  ] as const;
  const lit = (rung: string): string => (rung === deciding ? 'decides' : '');
  const verdict = winner === null ? words.noLeader : words.leadsPlainly({ leader: winner });
  return (
    <div class="numbers" data-decided={deciding}>
      <table>
        <thead>
          <tr>
            <th scope="col">
              <span class="unseen">{own.compared}</span>
            </th>
            {facts.map((fact) => (
              <th scope="col" key={fact} class={lit(RUNGS[fact])}>
                {own.columns[fact]}
              </th>
            ))}
            <th scope="col" class={lit('sid')}>
              {own.rungs.sid}
            </th>
            <th scope="col" class="log">
              {words.rooms.captions.logs}
            </th>
          </tr>
        </thead>
        <tbody>
          {members.map((member) => (
            <tr key={member.id} class={member.id === winner ? 'best' : ''}>
              <th scope="row">
                <ServerName lab={lab} id={member.id} />
              </th>
              {member.start === 'never' ? (
                <td colSpan={facts.length + 1} class="quiet">
                  {words.rooms.cluster.starts.never}
                </td>
              ) : (
                <>
                  {facts.map((fact) => (
                    <td key={fact} class={lit(RUNGS[fact])}>
                      <Stepper lab={lab} member={member} fact={fact} />
                    </td>
                  ))}
                  <td class={lit('sid')}>{member.id}</td>
                </>
              )}
              <td class="log">
                {entriesOf(member).map((zxid) => (
                  <span key={zxid}>{zxidAsPair(zxid)}</span>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p aria-live="polite">
        <b>
          <Terms lab={lab} text={lab.words.value.oneAfterTheOther([verdict])} />
        </b>{' '}
        <Terms lab={lab} text={found === null ? '' : ladderText(lab, { ...found, absent })} />
      </p>
    </div>
  );
}

/** The last ones of its history. */
function entriesOf({ history }: Member): readonly number[] {
  const entries = history.flatMap(({ from, to }) => {
    const length = Math.min(ENTRIES_MAX, to - from + 1);
    return Array.from({ length }, (_, at) => to - length + 1 + at);
  });
  return entries.slice(-ENTRIES_MAX);
}

function Stepper({
  lab,
  member,
  fact,
}: {
  readonly lab: Lab;
  readonly member: Member;
  readonly fact: Fact;
}): JSX.Element {
  const own = lab.words.value.rooms.settings;
  const { id, zxid } = member;
  const value = fact === 'zxid' ? counterOf(zxid) : member[fact];
  const [least, most] = [fact === 'epoch' ? epochOf(zxid) : 1, fact === 'zxid' ? ENTRIES_MAX : 9];
  const button = (change: -1 | 1): JSX.Element => {
    const isUseless = change < 0 ? value <= least : value >= most;
    const set = (): void => {
      const { seed, settings } = lab.request.peek();
      const text =
        fact === 'zxid' ? `${Math.max(1, epochOf(zxid))}.${value + change}` : String(value + change);
      if (!isUseless) lab.act.vary({ seed, settings: { ...settings, [`${fact}.${id}`]: text } });
    };
    const label = own.change({ field: own.field({ column: own.columns[fact], server: id }), change });
    return (
      <button type="button" aria-label={label} aria-disabled={isUseless} onClick={set}>
        {change < 0 ? '−' : '+'}
      </button>
    );
  };
  return (
    <span class="stepper">
      {button(-1)}
      {fact === 'zxid' ? zxidAsPair(zxid) : value}
      {button(1)}
    </span>
  );
}
