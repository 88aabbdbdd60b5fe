import { readdirSync } from 'node:fs';
import { slug } from 'github-slugger';
import type { DefaultTheme, UserConfig } from 'vitepress';
import { articleFile } from '../../scenarios/story/link/pageFile.ts';
import { sidebarOf } from '../pages.ts';
import { type Words, words as english } from '../words.ts';
import { words as chinese, search, theme } from '../zh-CN/words.ts';
import { asOnGitHub } from './markdown.ts';

interface Theme extends DefaultTheme.Config {
  translated?: readonly string[];
}

const localeOf = (own: Words, more: Theme) => ({
  label: own.label,
  lang: own.lang,
  themeConfig: {
    ...more,
    sidebar: sidebarOf(own),
    nav: [
      { text: own.article, link: `/../${articleFile(own.lang)}`, target: '_self' },
      { text: own.player, link: `/../index.html#lang=${own.lang}`, target: '_self' },
    ],
  },
});

// VitePress sends the text of the next two functions to the browser, so they can use nothing around them.

/** Chinese has no spaces: each pair of neighbouring characters counts as a word. */
const tokenize = (text: string): string[] =>
  (text.match(/\p{sc=Han}+|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu) ?? []).flatMap((word) =>
    /^\p{sc=Han}{2}/u.test(word) ? Array.from(word.slice(1), (next, at) => word[at] + next) : [word],
  );

/** The same page in the other language, or else the first page of that language. */
const i18nRouting: DefaultTheme.I18nRouting = ({ theme }, { data }, locale) => {
  const page = data.relativePath.replace(/^docs\/(?:zh-CN\/)?/, '');
  const isTranslated = (theme.value as Theme).translated?.includes(page) === true;
  if (locale === 'root') return isTranslated ? `/docs/${page}` : '/index.md';
  return `/${locale}/${isTranslated ? page : 'index.md'}`;
};

export default {
  title: 'zablab',
  description: 'A laboratory for Apache ZooKeeper',
  base: './',
  srcDir: 'pages',
  outDir: 'dist/manual',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  // The pictures follow the system's theme, so the pages do too.
  appearance: 'force-auto',
  // `deadLinks.ts` checks more: anchors, pictures and the sidebar.
  ignoreDeadLinks: true,
  locales: { root: localeOf(english, { outline: 'deep' }), 'docs/zh-CN': localeOf(chinese, theme) },
  themeConfig: {
    i18nRouting,
    translated: readdirSync('docs/zh-CN', { recursive: true, encoding: 'utf8' }).map((page) =>
      page.replaceAll('\\', '/'),
    ),
    search: {
      provider: 'local',
      options: {
        miniSearch: { options: { tokenize }, searchOptions: { combineWith: 'AND' } },
        locales: { 'docs/zh-CN': { translations: search } },
      },
    },
  },
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
    config: asOnGitHub,
    // Syntax that GitHub does not have.
    attrs: false,
    component: false,
    container: false,
    include: false,
    snippet: false,
    toc: false,
  },
  vite: { logLevel: 'warn', build: { chunkSizeWarningLimit: 3_000 } },
} satisfies UserConfig<Theme>;
