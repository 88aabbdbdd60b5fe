/** Data, access list and stat of the selected znode; where servers differ, each value with its servers. */
import type { JSX } from 'preact';
import type { OfShown } from '../../state/lab.ts';
import { holderOf } from './holderOf.ts';
import type { Inspection } from '../../trace/inspection.ts';
import { nodeTexts } from './nodeTexts.ts';

interface NodeDetailsProps extends OfShown {
  readonly inspection: Inspection;
}

export function NodeDetails({ lab, shown, inspection }: NodeDetailsProps): JSX.Element | null {
  const own = lab.words.value.rooms.data;
  const { picked } = inspection;
  if (picked === null) return null;
  const heading = own.details({ path: picked.key });
  const fields = nodeTexts(
    inspection,
    own,
    (session) => holderOf(shown.state.clients, session)?.name ?? null,
  );
  return (
    <section class="nodeDetails" aria-label={heading}>
      <h3>{heading}</h3>
      <dl>
        {fields.map(({ name, values }) => (
          <div key={name} class={values.length > 1 ? 'differs' : ''}>
            <dt>
              {own.fields[name]} {own.stats[name] === '' ? null : <small>{own.stats[name]}</small>}
            </dt>
            <dd class={name === 'data' ? 'text' : ''}>
              {values.map(({ text, servers }) => (
                <div key={text}>
                  {values.length > 1 ? <b>{own.onServers({ servers })}: </b> : null}
                  {text}
                </div>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
