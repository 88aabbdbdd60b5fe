/** Chooses the sides of a partition, and shows whether each has a quorum. */
import type { JSX } from 'preact';
import { useEffect, useId, useRef, useState } from 'preact/hooks';
import type { Lab, Shown } from '../../app/lab.ts';
import { isPartitionOpen } from './menuState.ts';
import { partition } from './faultActions.ts';
import { stateWord } from './stateWord.ts';
import { firstSides, membersOf, namesIn, sideNames, type Sides, sideText } from './sides.ts';

export function PartitionEditor({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const at = lab.shown.value;
  return isPartitionOpen.value && at !== null ? <Editor lab={lab} at={at} /> : null;
}

const names = [...sideNames, 'both'] as const;

function Editor({ lab, at }: { readonly lab: Lab; readonly at: Shown }): JSX.Element {
  const own = lab.words.value.rooms.faults;
  const { servers } = at.state;
  const selection = lab.selection.peek();
  const alone = servers.find(({ id }) => selection?.kind === 'process' && selection.id === id)?.id ?? null;
  const [sides, setSides] = useState<Sides>(() => firstSides(servers, alone));
  const id = useId();
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const apart = namesIn(sides);
  const isReady = apart.length >= 2;
  return (
    <dialog
      class="partitionEditor"
      ref={dialog}
      aria-labelledby={id}
      onClose={() => {
        isPartitionOpen.value = false;
      }}
    >
      <h2 id={id}>{own.partitionTitle}</h2>
      <div class="sideRows">
        {servers.map((server) => {
          const what = stateWord(lab, server);
          return (
            <fieldset key={server.id}>
              <legend>{own.sideOf({ id: server.id, what })}</legend>
              {names.map((name) => (
                <label key={name}>
                  <input
                    type="radio"
                    name={`${id}-${server.id}`}
                    checked={sides.get(server.id) === name}
                    onChange={() => setSides(new Map([...sides, [server.id, name]]))}
                  />{' '}
                  {own.sideNames[name]}
                </label>
              ))}
            </fieldset>
          );
        })}
      </div>
      <div role="status" class="sideTexts">
        {apart.map((name) => (
          <p key={name}>
            {[
              own.sideNames[name],
              ...lab.words.value.rooms.cluster.side(
                sideText(name, sides, servers, at.replay.summary.cast.config),
              ),
            ].join(' · ')}
          </p>
        ))}
        <p class="quiet">{isReady ? own.sideBoth : own.sideEmpty}</p>
      </div>
      <div class="act">
        <button
          type="button"
          class="strong"
          aria-disabled={!isReady}
          onClick={() => {
            if (!isReady) return;
            dialog.current?.close();
            void lab.act.interveneHere(partition(apart.map((name) => membersOf(sides, name))));
          }}
        >
          {own.apply}
        </button>
        <button type="button" onClick={() => dialog.current?.close()}>
          {own.cancel}
        </button>
      </div>
    </dialog>
  );
}
