/** The article in each language, and the addresses of its figures. */
import { withDefault } from '../../../scenarios/story/link/changesIn.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { translated } from '../../../scenarios/text/translated.ts';
import { frame, type Section, sections } from './sections.ts';
import { frameInChinese, sectionsInChinese } from './zh-CN/sections.ts';

export type Article = typeof frame & { readonly sections: readonly Section[] };

export const articles: Readonly<Record<Language, Article>> = {
  en: { ...frame, sections },
  'zh-CN': { ...frameInChinese, sections: translated(sections, sectionsInChinese) },
};

/** @param lesson - Of the address; links to the lessons that were replaced have a step after the name. */
export function sectionNamed(lesson: string | null, language: Language): Section | undefined {
  const [wanted = ''] = lesson?.split('.') ?? [];
  return articles[language].sections.find(({ name, aliases = [] }) => [name, ...aliases].includes(wanted));
}

export const addressOf = (figure: string, more: Readonly<Record<string, string>>): string =>
  `#${new URLSearchParams([...withDefault(new URLSearchParams(figure)), ...Object.entries(more)]).toString()}`;

/** @returns For each paragraph its parts; those with an odd index are words that it defines. */
export const paragraphsOf = (text: string): readonly (readonly string[])[] =>
  text.split('\n').map((paragraph) => paragraph.split('**'));

export const cellsOf = (table: string): readonly (readonly string[])[] =>
  table.split('\n').map((row) => row.split('|'));
