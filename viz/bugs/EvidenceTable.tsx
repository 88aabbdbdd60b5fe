/** The trees of some servers, or what an invariant has read of them, side by side, as the report of a campaign has them. */
import { h, type JSX, type VNode } from 'preact';
import { EVIDENCE_CSS, evidenceView } from '../../search/damage/damageView.ts';
import type { Evidence } from '../../search/damage/evidence.ts';
import { useEffect, useState } from 'preact/hooks';
import './bugs.css';
import type { Lab } from '../state/lab.ts';
import type { Asked } from '../trace/protocol.ts';

export function EvidenceTable({
  lab,
  evidence,
}: {
  readonly lab: Lab;
  readonly evidence: Evidence | null;
}): JSX.Element {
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

/** @returns What the servers of the lab's run have after a row; null until it has come. */
export function useEvidence(lab: Lab, asked: Omit<Asked<'evidence'>, 'digest'> | null): Evidence | null {
  const [evidence, setEvidence] = useState<Evidence | null>(null);
  const digest = lab.replay.value?.summary.digest;
  useEffect(() => {
    let isCurrent = true;
    setEvidence(null);
    if (asked !== null && digest !== undefined)
      void lab.act.query('evidence', { ...asked, digest }).then((reply) => {
        if (isCurrent && 'answer' in reply) setEvidence(reply.answer);
      });
    return () => {
      isCurrent = false;
    };
  }, [digest, JSON.stringify(asked)]);
  return evidence;
}
