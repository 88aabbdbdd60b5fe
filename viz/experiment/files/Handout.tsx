/** An address to give away, as a link and as a file. A link to a file on the user's disk would not open anywhere else. */
import type { JSX } from 'preact';
import type { Lab } from '../../state/lab.ts';
import { Copying } from './Copying.tsx';
import { isOneFile } from '../../state/oneFile.ts';
import { isLocal, withLanguageOf } from './handedLinks.ts';
import { pageFile } from './ownFiles.ts';
import { fileName, save } from './saving.ts';

interface HandoutProps {
  readonly lab: Lab;
  readonly link: string;
  readonly name: string;
  readonly linkLabel: string;
  readonly fileLabel: string;
}

export function Handout({ lab, link: bare, name, linkLabel, fileLabel }: HandoutProps): JSX.Element {
  const link = withLanguageOf(lab.link.value, bare);
  const saveFile = async (): Promise<void> => {
    const file = await pageFile(link);
    if (file === null) lab.notice.value = lab.words.value.notLoaded;
    else save(file, fileName(name, 'html'));
  };
  return (
    <>
      {isOneFile() ? null : (
        <Copying lab={lab} label={linkLabel} text={link}>
          {isLocal(link) ? <p class="quiet">{lab.words.value.rooms.exercises.onlyHere}</p> : null}
        </Copying>
      )}
      <p>
        <button type="button" onClick={() => void saveFile()}>
          {fileLabel}
        </button>
      </p>
    </>
  );
}
