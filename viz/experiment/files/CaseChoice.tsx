/** Says that a story has several cases, and lets the reader choose the one that is shown. */
import type { JSX } from 'preact';
import { SelectField } from '../../parts/Select.tsx';
import type { OfLab } from '../../state/lab.ts';
import { openCase } from './dropped.ts';
import './caseChoice.css';

export function CaseChoice({ lab }: OfLab): JSX.Element | null {
  const { words, tell } = lab.speech.value;
  const own = words.rooms.files;
  const cases = lab.replay.value?.summary.cases;
  if (cases === undefined) return null;
  const { all, shown } = cases;
  const texts = new Map(all.map(({ name, label, verdict }) => [name, own.storyCase(tell(label), verdict)]));
  const countOf = (wanted: string): number => all.filter(({ verdict }) => verdict === wanted).length;
  return (
    <div class="caseChoice">
      <SelectField
        label={own.cases({ count: all.length, failed: countOf('failed'), open: countOf('noVerdict') })}
        value={shown}
        among={[...texts.keys()]}
        textOf={(name) => texts.get(name) ?? name}
        set={(name) => void openCase(lab, name)}
      />
    </div>
  );
}
