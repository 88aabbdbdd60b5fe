/** The picture as an SVG file, with its styles inside. */
import { paletteCss, type Theme } from '../look/palette.ts';

const FRAME =
  'svg{background:var(--page);color:var(--ink);font-family:system-ui,"Segoe UI",Roboto,"Noto Sans",sans-serif}';

/** @returns The rules, without comments, and without those for colours that a reader forces: a picture in a document has its own. */
const compact = (css: string): string =>
  css
    .replaceAll(/\/\*[^]*?\*\//g, '')
    .replace(/@media \(forced-colors: ?active\) ?\{[^]*$/, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/ ?([{};,]) ?/g, '$1')
    .replaceAll(': ', ':')
    .trim();

const escaped = (text: string): string => text.replaceAll(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);

interface Parts {
  readonly title: string;
  readonly theme: Theme;
  /** Style sheets; in each, the rules for forced colours come last. */
  readonly sheets: readonly string[];
}

/** @param svg - One into which a picture was drawn. */
export function svgFile(svg: SVGSVGElement, { title, theme, sheets }: Parts): string {
  const style = [paletteCss(), FRAME, ...sheets.map(compact)].join('');
  const attributes = `xmlns="http://www.w3.org/2000/svg" class="picture" data-theme="${theme}" role="img"`;
  // HTML has one entity that XML lacks.
  const content = svg.innerHTML.replaceAll('&nbsp;', '&#160;').replaceAll('<g class="', '\n<g class="');
  return `<svg ${attributes} viewBox="${svg.getAttribute('viewBox') ?? ''}">\n<title>${escaped(title)}</title>\n<style>${style}</style>\n${content}\n</svg>\n`;
}
