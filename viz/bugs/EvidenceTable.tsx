/** The trees of some servers, or what an invariant has read of them, side by side, as the report of a campaign has them. */
import { h, type JSX, type VNode } from 'preact';
import { EVIDENCE_CSS, evidenceView } from '../../search/damage/damageView.ts';
import type { Evidence } from '../../search/damage/evidence.ts';
import './bugs.css';
import type { OfLab } from '../state/lab.ts';

export function EvidenceTable({ lab, evidence }: OfLab & { evidence: Evidence | null }): JSX.Element {
  if (evidence === null) return <p aria-busy="true">{lab.words.value.computing}</p>;
  return (
    <div>
      <style>{EVIDENCE_CSS}</style>
      {evidenceView<VNode>(evidence, lab.language.value, (tag, attributes, ...children) =>
        h(tag, attributes, ...children),
      )}
    </div>
  );
}
