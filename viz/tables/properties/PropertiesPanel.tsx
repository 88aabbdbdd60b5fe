/** The state of each property, at the cursor and in the whole run. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { byResult } from '../../../scenarios/run/propertyResults.ts';
import { moment } from '../../../scenarios/text/format.ts';
import { propertySentence } from '../../../scenarios/text/property.ts';
import { propertyLabel } from '../../words/propertyLabel.ts';
import type { Lab, OfShown } from '../../state/lab.ts';
import { tabPanel } from '../../parts/Panel.tsx';
import {
  placed,
  type PropertyGroup,
  propertyGroups,
  type PropertyItem,
  type Standing,
} from './propertyList.ts';
import { Head } from '../../parts/Head.tsx';
import './properties.css';

export const PropertiesPanel = tabPanel('properties', Groups, 'hidden');

function Groups({ lab, shown }: OfShown): JSX.Element {
  const { replay, i } = shown;
  const { summary, columns, lastRow } = replay;
  const own = lab.words.value.rooms.properties;
  const outcomes = useMemo(() => placed(summary, columns), [summary, columns]);
  const groups = propertyGroups(outcomes, { i, isOver: i >= lastRow, isCutShort: summary.isCutShort });
  const { held, notExercised, violated } = byResult(outcomes);
  const undecided = notExercised.filter((outcome) => outcome.undecided !== undefined).length;
  const places = outcomes.filter(({ mood }) => mood === 'sometimes');
  const reached = places.filter((place) => place.held).length;
  return (
    <>
      <p>
        {own.summary({
          held: held.length,
          undecided,
          notExercised: notExercised.length - undecided,
          broken: violated.length,
          reached,
          places: places.length,
        })}
      </p>
      {groups.map((group) => (
        <Group lab={lab} group={group} key={group.name} />
      ))}
    </>
  );
}

function Group({ lab, group }: { readonly lab: Lab; readonly group: PropertyGroup }): JSX.Element {
  const own = lab.words.value.rooms.properties;
  const { name, items } = group;
  return (
    <table class={`properties ${name}`}>
      <caption>
        <h3>{own.groups[name]}</h3>
        {name === 'broken' ? null : <span>{own.moods[name === 'reached' ? 'sometimes' : name]}</span>}
      </caption>
      <Head headings={[own.now, own.wholeRun, own.property]} />
      <tbody>
        {items.map((item) => (
          <Item lab={lab} item={item} key={item.name} />
        ))}
      </tbody>
    </table>
  );
}

function Item({ lab, item }: { readonly lab: Lab; readonly item: PropertyItem }): JSX.Element {
  const { words, speech, act } = lab;
  const own = words.value.rooms.properties;
  const { name, now, ever, exercised, row, foundAtUs } = item;
  return (
    <tr>
      <td>
        <Mark standing={now} word={own.standings[now]} />
      </td>
      <td>
        <Mark
          standing={ever}
          word={ever === 'holds' ? own.heldIn({ cases: exercised }) : own.standings[ever]}
        />
      </td>
      <th scope="row">
        <span class="name">{propertyLabel(name, speech.value)}</span>
        <span class="says">{speech.value.tell(propertySentence(name))}</span>
        {row === null || foundAtUs === null ? null : (
          <button type="button" onClick={() => act.goTo(row)}>
            {ever === 'broken' ? own.jumpToBreach : own.jumpTo({ time: moment(foundAtUs) })}
          </button>
        )}
      </th>
    </tr>
  );
}

const signs: Readonly<Record<Standing, string>> = {
  holds: 'M4 13l5 5L20 6',
  reached: 'M4 13l5 5L20 6',
  broken: 'M5 5l14 14M19 5L5 19',
  pending: 'M4 12h2M11 12h2M18 12h2',
  notReached: 'M6 12h12',
  notExercised: 'M5 12a7 7 0 1 0 14 0a7 7 0 1 0-14 0',
};

const Mark = ({ standing, word }: { readonly standing: Standing; readonly word: string }): JSX.Element => (
  <span class={`standing ${standing}`}>
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d={signs[standing]} />
    </svg>
    {word}
  </span>
);
