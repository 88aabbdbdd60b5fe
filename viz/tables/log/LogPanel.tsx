/** The lined-up logs, with more columns and with the entries of sessions. */
import type { JSX } from 'preact';
import { Panel } from '../../parts/Panel.tsx';
import { Logs } from '../../picture/Logs.tsx';
import type { Lab } from '../../state/lab.ts';

export const LogPanel = ({ lab }: { readonly lab: Lab }): JSX.Element => (
  <Panel name="log" title={lab.words.value.tabs.log} isTitleHidden={lab.preset.value !== 'lab'}>
    <Logs lab={lab} isWhole />
  </Panel>
);
