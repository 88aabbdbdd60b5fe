/** Entry point of the page. */
import { render } from 'preact';
import { paletteCss } from '../look/palette.ts';
import { App } from './App.tsx';
import { fitSlide } from './fitSlide.ts';
import { createLab } from '../state/createLab.ts';

document.head.append(
  Object.assign(document.createElement('style'), { id: 'palette', textContent: paletteCss() }),
);
const root = document.querySelector('#lab');
const lab = await createLab();
if (root !== null) render(<App lab={lab} />, root);
fitSlide(lab);
