/** Writes `docs/gallery` and the gallery of bugs; a test says when that is due. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { exhibitsFile } from './exhibitsFile.ts';
import { galleryFiles } from './gallery.ts';

const folder = new URL('../../../docs/gallery/', import.meta.url);
mkdirSync(folder, { recursive: true });
for (const { file, svg } of galleryFiles()) writeFileSync(new URL(file, folder), svg);
writeFileSync(new URL('../../../viz/bugs/museum/exhibits.ts', import.meta.url), exhibitsFile());
