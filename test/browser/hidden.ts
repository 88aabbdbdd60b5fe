/**
 * What a reader cannot press or read, by rules that name no part of the page:
 *
 * - Each control and text can be scrolled into view, and nothing covers it there.
 * - A bar that stays in place is above whatever scrolls past it.
 * - What the page announces is in no box that must be scrolled. Nor is the picture, unless it shares the window with tabs.
 * - A list shows its current item.
 * - On a slide, nothing but a list needs scrolling.
 */

/** `slide`: on a projector, or in a figure. */
export type Reading = 'page' | 'slide';

/** A page or a frame, in any browser. */
interface Scripted {
  evaluate(script: string): Promise<unknown>;
}

/** @param reading - By default, that of the screen. @returns Each fault in one line. */
export const hiddenOn = async (page: Scripted, reading?: Reading): Promise<readonly string[]> =>
  (await page.evaluate(
    `{ ${IN_PAGE.join('\n')}\n settled().then(() => faults(${JSON.stringify(reading)})) }`,
  )) as string[];

/** A control, or one line of a text. */
interface Part {
  readonly element: Element;
  readonly name: string;
  readonly box: () => DOMRect;
}

/** A new size is noticed in one frame and drawn in the next, which can change a size again. */
async function settled(): Promise<void> {
  for (let before = '', calm = 0, frames = 0; calm < 2 && frames < 30; frames++) {
    await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
    const now = document.body.innerHTML;
    calm = now === before ? calm + 1 : 0;
    before = now;
  }
}

function lineOf(element: Element | null): readonly Element[] {
  return element === null ? [] : [element, ...lineOf(element.parentElement)];
}

function nameOf(element: Element): string {
  const named = element.closest('[class]:not([class=""])');
  return `${element.localName} in ${named?.classList[0] ?? 'body'}`;
}

/** Text that is only for screen readers is clipped to nothing. */
function isDrawn(element: Element): boolean {
  return (
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    lineOf(element).every((outer) => getComputedStyle(outer).clipPath !== 'inset(50%)')
  );
}

function controlsIn(root: Element): readonly Part[] {
  return [...root.querySelectorAll('a[href], button, input, select, summary, textarea, [role="button"]')]
    .filter((element) => isDrawn(element))
    .map((element) => ({
      element,
      name: `${nameOf(element)} “${(element.ariaLabel ?? element.textContent).slice(0, 40)}”`,
      // The middle of a link of two lines can lie beside both.
      box: () => element.getClientRects()[0] ?? new DOMRect(),
    }));
}

function textsIn(root: Element): readonly Part[] {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const parts: Part[] = [];
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const [element, text] = [node.parentElement, node.textContent?.trim() ?? ''];
    if (element === null || text === '' || !isDrawn(element)) continue;
    // A button or a row may shorten what a click on it shows in full.
    const { textOverflow, webkitLineClamp } = getComputedStyle(element);
    const isShortened = textOverflow === 'ellipsis' || webkitLineClamp !== 'none';
    if (isShortened && element.closest('button, [role="gridcell"]') !== null) continue;
    const range = new Range();
    range.selectNodeContents(node);
    const name = `${nameOf(element)} “${text.slice(0, 40)}”`;
    for (const [line] of [...range.getClientRects()].entries())
      parts.push({ element, name, box: () => range.getClientRects()[line] ?? new DOMRect() });
  }
  return parts.filter(({ box }) => box().width > 1);
}

/** @returns The bar that holds the element in place while the page or a column scrolls. */
function barOf(element: Element): Element | undefined {
  return lineOf(element).find((outer) => {
    const { position, top, bottom } = getComputedStyle(outer);
    return position === 'fixed' || (position === 'sticky' && (top !== 'auto' || bottom !== 'auto'));
  });
}

/** The boxes around an element that clip it, from the inside to the window. */
function framesOf(element: Element): readonly Element[] {
  const line = lineOf(element);
  const popover = line.findIndex((outer) => outer.matches(':popover-open'));
  const clipping = line.slice(0, popover < 0 ? -1 : popover + 1).filter((outer) => {
    const { overflow, display } = getComputedStyle(outer);
    return overflow !== 'visible' && display !== 'contents' && !outer.matches('input, select, textarea');
  });
  return [...clipping, document.documentElement];
}

/** @returns By how many pixels a part must move to the left and up to lie inside a frame. The box of a line is higher than its letters. */
function beyond({ box }: Part, frame: Element): readonly [number, number] {
  const isWindow = frame === document.documentElement;
  const room = isWindow ? new DOMRect(0, 0, innerWidth, innerHeight) : frame.getBoundingClientRect();
  const { left, right, top, bottom, height } = box();
  const slack = Math.min(4, height / 5);
  const over = (before: number, after: number): number => Math.min(0, before) + Math.max(0, after);
  return [
    over(left - room.left + 1, right - room.right - 1),
    over(top - room.top + slack, bottom - room.bottom - slack),
  ];
}

/** @returns What lies on a part. Within one drawing, the tests of `test/viz` keep marks apart. */
function coverOf({ element, box }: Part): Element | undefined {
  const { left, top, width, height } = box();
  const own = element.closest('svg') ?? element.closest('label') ?? element;
  const isControl = element.matches('a, button, input, select, summary, textarea');
  return [0.3, 0.7].flatMap((share) => {
    const point = new DOMPoint(left + share * width, top + share * height);
    const hit = document.elementFromPoint(point.x, point.y);
    if (hit === null || own.contains(hit) || hit.contains(own)) return [];
    const above = lineOf(hit).filter((outer) => !outer.contains(own));
    return isControl || above.some((outer) => hasInk(outer, point)) ? [hit] : [];
  })[0];
}

/** A text can be read through an empty box, such as the one that makes a whole card a button. */
function hasInk(element: Element, { x, y }: DOMPoint): boolean {
  const { left, right, top, bottom } = element.getBoundingClientRect();
  const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '');
  const isFilled = getComputedStyle(element).backgroundColor !== 'rgba(0, 0, 0, 0)';
  return (hasText || isFilled) && left <= x && x <= right && top <= y && y <= bottom;
}

/** @returns What is wrong with a part where it is now. */
function faultOf(part: Part, frames: readonly Element[]): string | undefined {
  const frame = frames.find((outer) => beyond(part, outer).some((pixels) => pixels !== 0));
  if (frame !== undefined) return `is cut off by ${nameOf(frame)}`;
  const cover = coverOf(part);
  return cover && `is covered by ${nameOf(cover)}`;
}

/** Scrolls those frames that a reader can scroll, until the part is free. @returns What is still wrong with it then. */
function faultAfterScrolling(part: Part, mayScroll: (frame: Element) => boolean): string | undefined {
  const frames = framesOf(part.element);
  let fault = faultOf(part, frames);
  if (fault === undefined) return undefined;
  const movable = frames.filter(mayScroll);
  const places = movable.map((frame) => [frame, frame.scrollLeft, frame.scrollTop] as const);
  for (const share of [0.5, 0.1, 0.9]) {
    for (const frame of movable) {
      const isWindow = frame === document.documentElement;
      const room = isWindow ? new DOMRect(0, 0, innerWidth, innerHeight) : frame.getBoundingClientRect();
      const { overflowX, overflowY } = getComputedStyle(frame);
      const { x, y, width, height } = part.box();
      // A line that is wider than a frame that scrolls sideways is read piece by piece.
      if (overflowX === 'auto' && width > room.width) return undefined;
      if (overflowX === 'auto') frame.scrollLeft += x - room.x - share * (room.width - width);
      if (isWindow || overflowY === 'auto') frame.scrollTop += y - room.y - share * (room.height - height);
    }
    fault = faultOf(part, frames);
    if (fault === undefined) break;
  }
  for (const [frame, left, top] of places) frame.scrollTo(left, top);
  return fault;
}

function coveredBars(controls: readonly Part[]): readonly string[] {
  const pinned = controls.filter(({ element }) => barOf(element) !== undefined);
  const [before, found] = [scrollY, [] as string[]];
  for (let top = 0; top < document.documentElement.scrollHeight - innerHeight + 40; top += 40) {
    scrollTo(0, top);
    for (const part of pinned) {
      const cover = coverOf(part);
      if (cover !== undefined && barOf(cover) === undefined)
        found.push(`${part.name} is covered by ${nameOf(cover)} while the page scrolls`);
    }
  }
  scrollTo(0, before);
  return found;
}

/** Only a settled page can be asked: directly after a resize, it still has the layout of the window before. */
function readingOfScreen(): Reading {
  return document.querySelector('.lab:not(.narrow)[data-screen="present"]') === null ? 'page' : 'slide';
}

function faults(reading = readingOfScreen()): readonly string[] {
  const root = document.querySelector(':popover-open') ?? document.body;
  const controls = controlsIn(root);
  const hasTabs = document.querySelector('[role="tablist"]') !== null;
  const inView = hasTabs ? '[aria-live]' : '[aria-live], figure svg';
  const found = [...controls, ...textsIn(root)].flatMap((part) => {
    const { element } = part;
    const mayScroll = (frame: Element): boolean => {
      if (frame.matches('ol')) return element.closest('[aria-current]') === null;
      return reading === 'page' && (frame === document.documentElement || element.closest(inView) === null);
    };
    const fault = faultAfterScrolling(part, mayScroll);
    return fault === undefined ? [] : [`${part.name} ${fault}`];
  });
  return [...new Set([...found, ...coveredBars(controls)])];
}

/** Their source text runs in the page, so they may use nothing but each other. */
const IN_PAGE = [
  settled,
  lineOf,
  nameOf,
  isDrawn,
  controlsIn,
  textsIn,
  barOf,
  framesOf,
  beyond,
  coverOf,
  hasInk,
  faultOf,
  faultAfterScrolling,
  coveredBars,
  readingOfScreen,
  faults,
];
