/** Makes VitePress read Markdown as GitHub does, and adds the links to the player. */
import { posix } from 'node:path';
import type { MarkdownRenderer } from 'vitepress';
import { pageLink } from '../../cli/files/link.ts';
import { isLocal, pageOf, targetOf } from '../pages.ts';
import { type Shown, storiesIn } from '../stories.ts';
import { words as english } from '../words.ts';
import { words as chinese } from '../zh-CN/words.ts';

/** Anything else in angle brackets, such as `<T>`, is text. */
const HTML = /^\s*<(?:!--|\/?(?:picture|source|img|br|details|summary|kbd|sub|sup)\b)/;
/** These pages also embed the player, for the first story that each block or paragraph names. */
const EMBEDDING = ['docs/guides/zab.md'];

export function asOnGitHub(md: MarkdownRenderer): void {
  const { escapeHtml } = md.utils;
  const { rules } = md.renderer;

  function playerFor(page: string, stories: readonly Shown[]): string {
    const { lang, open } = page.startsWith(posix.dirname(chinese.readme)) ? chinese : english;
    const root = '../'.repeat(page.split('/').length);
    const address = ({ parameters }: Shown, ...more: [string, string][]): string =>
      escapeHtml(pageLink(root, [...parameters, ['lang', lang], ...more]));
    // With a target, VitePress leaves the link to the browser.
    const links = stories.map(
      (story) =>
        `<a href="${address(story)}" target="_self">${open}</a>${story.typed && ` <code>${escapeHtml(story.typed)}</code>`}`,
    );
    const frames = (EMBEDDING.includes(page) ? stories.slice(0, 1) : []).map(
      (story) =>
        `<iframe src="${address(story, ['preset', 'embed'])}" title="${escapeHtml(story.typed)}" loading="lazy"></iframe>`,
    );
    return `<div class="player" v-pre>${frames.join('')}<p>${links.join('<br>')}</p></div>\n`;
  }

  md.core.ruler.after('inline', 'zablab', (state) => {
    const page = (state.env as { relativePath?: string }).relativePath ?? '';
    const source = page.replaceAll(/(^|\/)_/g, '$1.');
    for (const token of state.tokens.flatMap((block) => [block, ...(block.children ?? [])])) {
      if (token.type.startsWith('html_') && !HTML.test(token.content)) token.type = 'text';
      // Without a dot, Vite would look for a package of that name.
      if (token.type.startsWith('html_'))
        token.content = token.content.replaceAll(/ (src|srcset)="(?![a-z]+:|\.)/g, ' $1="./');
      const href = token.type === 'link_open' ? token.attrGet('href') : null;
      if (href === null || !isLocal(href)) continue;
      const target = posix.relative(posix.dirname(page), pageOf(targetOf(source, href)));
      token.attrSet('href', target + (/#(?!L\d).*/.exec(href)?.[0] ?? ''));
    }
    state.tokens = state.tokens.flatMap((token, at) => {
      const isNaming = token.type === 'paragraph_close' && EMBEDDING.includes(page);
      const spans = isNaming
        ? state.tokens[at - 1]?.children?.filter(({ type }) => type === 'code_inline')
        : [];
      let stories = spans?.flatMap(({ content }) => storiesIn(content, 'sh')) ?? [];
      try {
        if (token.type === 'fence') stories = [...storiesIn(token.content, token.info.trim())];
      } catch (error) {
        console.warn(`${page}:${token.map?.[0]}: no link to the player, because of ${String(error)}`);
      }
      if (stories.length === 0) return [token];
      return [
        token,
        Object.assign(new state.Token('html_block', '', 0), { content: playerFor(page, stories) }),
      ];
    });
  });

  // Vue would evaluate what stands in double braces.
  for (const type of ['text', 'code_inline', 'code_block']) {
    const render = rules[type];
    if (render !== undefined) rules[type] = (...given) => render(...given).replaceAll('{{', '&#123;&#123;');
  }
}
