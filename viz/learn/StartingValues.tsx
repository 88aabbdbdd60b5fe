/** All that a class needs to say who will lead: a row for each server, with its values before the run. */
import type { JSX } from 'preact';
import { weightOf } from '../../model/configuration/quorum.ts';
import { zxidAsPair } from '../../model/zxid.ts';
import { duration } from '../../scenarios/text/format.ts';
import { ServerName } from '../parts/ServerName.tsx';
import type { OfLab } from '../state/lab.ts';
import type { Member } from '../trace/protocol.ts';
import { english } from './guessWords.ts';
import { chinese } from './zh-CN/guessWords.ts';

type Column = readonly [heading: string, textOf: (member: Member) => string | number];

export function StartingValues({ lab }: OfLab): JSX.Element | null {
  const summary = lab.replay.value?.summary;
  if (summary === undefined) return null;
  const words = (lab.language.value === 'en' ? english : chinese).values;
  const { quorum } = summary.cast;
  const weight: Column = [words.weight, ({ id, isObserver }) => (isObserver ? '–' : weightOf(quorum, id))];
  const columns: readonly Column[] = [
    [words.start, ({ start }) => (typeof start === 'number' ? duration(start) : words[start])],
    ...(quorum.kind === 'hierarchical' ? [weight] : []),
    [words.round, ({ round }) => round],
    [words.epoch, ({ epoch }) => epoch],
    [words.zxid, ({ zxid }) => zxidAsPair(zxid)],
  ];
  return (
    <table class="startingValues" aria-label={words.title}>
      <thead>
        <tr>
          <th scope="col">{words.server}</th>
          {columns.map(([heading]) => (
            <th scope="col" key={heading}>
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {summary.members.map((member) => (
          <tr key={member.id} class={member.start === 'never' ? 'quiet' : ''}>
            <th scope="row">
              <ServerName lab={lab} id={member.id} />
              {member.isObserver ? <small> {words.observer}</small> : null}
            </th>
            {columns.map(([heading, textOf]) => (
              <td key={heading}>{textOf(member)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
