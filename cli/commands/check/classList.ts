/** Reads what a class has handed in: the export of a form or a spreadsheet, or any other text with links. */

export interface ListRow {
  /** Where it begins. */
  readonly line: number;
  /** `student`: a row of a table, which must have a link. `text`: a heading, or a line of any other text. */
  readonly kind: 'student' | 'text';
  /** Its words without links and times. */
  readonly label: string;
  /** The parts of its label that say whose row it is: names, numbers and mail addresses. */
  readonly names: readonly string[];
  /** Of the page: what follows each `#`. `column`: its cell in a table. */
  readonly links: readonly { readonly link: string; readonly column: number }[];
}

/** The rung ends a whole link, whatever follows it. */
const LINKS =
  /(?<=#)(?:homework=[^\s"<>#]*?&rung=[A-Za-z]+|(?:homework|story|file|run|lesson)=[\w%+&=.*~-]*(?<!\.))/g;
/** Mail programs put a link into one of their own. */
const WRAPPED = /%23(?:homework|story)%3D[\w%+.*~-]*/gi;
const ADDRESSES = /(?:https?|file):\/\/[!-~]*|#\w+=[!-~]*/g;
const TIMES = /\b\d{1,4}[-/.]\d\d?[-/.]\d{1,4}T?|\d\d?:\d\d[\d:.]*(?: ?[AP]M)?(?:Z| ?(?:GMT|UTC)\S*)?/g;
const WORD = /[\p{L}\p{N}]/u;

const NAME_HEADING = /name|姓名|名字/i;
/** A heading with such a word, or the words before a link, are not about who a student is. */
const NOT_A_NAME =
  /\b(?:answer|solution|link|url|homework|exercise|comment|remark|note|message|class|group|course|time|timestamp|date|hello|hi|here|thanks)s?\b|答案|链接|作业|练习|备注|留言|班|课程|时间|日期|你好|谢谢/i;
/** One word, or up to four with capitals. */
const NAME = /^(?:[^\s>]+|\p{Lu}\S*(?: \p{Lu}\S*){1,3})$/u;
const SENTENCE = /\p{Script=Han}{5}|^\p{Lu}\S* .* \p{Ll}\S*$/u;

const linksIn = (text: string): readonly string[] => [...new Set(text.match(LINKS))];

interface Cells {
  readonly line: number;
  readonly cells: readonly string[];
}

export function rowsOf(content: string, name: string): readonly ListRow[] {
  // A page that was saved to be handed in has one address.
  const text = (/<meta name="zablab-address" content="([^"]*)"/.exec(content)?.[1] ?? content)
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/&(?:amp|#38);/g, '&')
    .replaceAll(WRAPPED, (link) => new URLSearchParams(`a=${link.replaceAll('+', '%2B')}`).get('a') ?? '');
  const tables = ['\t', ';', ',，', '|'].map((separators) => cellsOf(text, separators));
  const table = tables.find(hasColumnOfLinks) ?? (/\.[ct]sv$/i.test(name) ? cellsOf(text, '\t;,') : null);
  const records = table ?? text.split('\n').map((one, index) => ({ line: index + 1, cells: [one] }));
  const heading = table === null ? Infinity : headingOf(table);
  const headings = table?.find(({ line }) => line === heading)?.cells ?? [];
  return records.flatMap(({ line, cells }): ListRow | [] => {
    const label = cells
      .map(wordsIn)
      .filter((cell) => WORD.test(cell) || cell.startsWith('>'))
      .join(', ')
      .replaceAll(/\s+/g, ' ');
    const kind = line > heading ? 'student' : 'text';
    const links = linksIn(cells.join(' ')).map((link) => ({
      link,
      column: cells.findIndex((cell) => cell.includes(link)),
    }));
    const names = kind === 'student' ? namesInCells(cells, headings) : nameBeforeLink(cells.join(' '));
    return WORD.test(cells.join()) ? { line, kind, label, names, links } : [];
  });
}

const wordsIn = (cell: string): string =>
  cell
    .replaceAll(ADDRESSES, '')
    .replaceAll(TIMES, '')
    .trim()
    .replace(/[:：]$/, '');

const isName = (words: string, heading: string): boolean =>
  NAME_HEADING.test(heading) || !(NOT_A_NAME.test(heading || words) || SENTENCE.test(words));

function namesInCells(cells: readonly string[], headings: readonly string[]): readonly string[] {
  const hasNameColumn = headings.some((heading) => NAME_HEADING.test(heading));
  const names = cells.flatMap((cell, column) => {
    const heading = headings[column] ?? '';
    // Beside the column of names, another name is that of another person, such as a partner.
    const isOfOther = hasNameColumn && !NAME_HEADING.test(heading) && !/[\d@]/.test(cell);
    const isOfName = linksIn(cell).length === 0 && !isOfOther && isName(wordsIn(cell), heading);
    return isOfName && WORD.test(wordsIn(cell)) ? wordsIn(cell).replaceAll(/\s+/g, ' ') : [];
  });
  return names.length > 0 ? names : cells.filter((cell) => linksIn(cell).length > 0).flatMap(nameBeforeLink);
}

/** Such as `Ada Lovelace: LINK`, also in a numbered list, but not `My answer is LINK`. */
function nameBeforeLink(text: string): readonly string[] {
  const before = wordsIn(text.slice(0, Math.max(0, text.search(ADDRESSES))))
    .replace(/^(?:[-*•]|\d+[.)、])\s*/, '')
    .replace(/[^\p{L}\p{N}]+$/u, '');
  return NAME.test(before) && !NOT_A_NAME.test(before) && !SENTENCE.test(before) ? [before] : [];
}

/** As in CSV, a cell in quotes may contain separators and line breaks. */
function cellsOf(text: string, separators: string): readonly Cells[] {
  const cell = new RegExp(`(?: ?"([^"]*(?:""[^"]*)*)"|([^${separators}\n]*))([${separators}\n]|$)`, 'g');
  const records = [{ line: 1, cells: [] as string[] }];
  let line = 1;
  for (const [whole, quoted, plain = '', end] of text.matchAll(cell)) {
    if (whole !== '') records.at(-1)?.cells.push((quoted?.replaceAll('""', '"') ?? plain).trim());
    line += whole.split('\n').length - 1;
    if (end === '\n') records.push({ line, cells: [] });
  }
  return records;
}

const columnOf = ({ cells }: Cells): number => cells.findIndex((cell) => linksIn(cell).length > 0);

/** In a sentence with a comma, the link is seldom all that stands on its side. */
function hasColumnOfLinks(records: readonly Cells[]): boolean {
  const linked = records.filter((one) => columnOf(one) >= 0);
  const alone = linked.filter(
    (one) => one.cells.length > 1 && /^[^\s,;]+$/.test(one.cells[columnOf(one)] ?? ''),
  );
  return 2 * alone.length > linked.length;
}

/** @returns The line above all links that names their column; 0 if there is none. A title above it has only one cell. */
function headingOf(records: readonly Cells[]): number {
  const first = records.find((one) => columnOf(one) >= 0);
  if (first === undefined) return 0;
  const filled = ({ cells }: Cells): number => cells.filter((cell) => cell !== '').length;
  const isHeading = (one: Cells): boolean =>
    WORD.test(one.cells[columnOf(first)]?.replaceAll(ADDRESSES, '') ?? '') &&
    filled(one) >= Math.min(2, filled(first));
  return records.find((one) => one.line < first.line && isHeading(one))?.line ?? 0;
}
