/** All words of the page in one language: those that it starts with, and those of panels that are loaded when they are opened. */
import type { CoreWords } from './coreWords.ts';
import type { PanelWords } from './panelWords.ts';

export type Words = Omit<CoreWords, 'rooms'> & {
  readonly rooms: CoreWords['rooms'] & PanelWords;
};

/** @returns The words of both. Until the words of panels are loaded, only parts that do not read them may be drawn. */
export const joinWords = (core: CoreWords, panels: PanelWords | null): Words =>
  ({ ...core, rooms: { ...core.rooms, ...panels } }) as Words;
