/** What the left and right arrows do in a tree: open a node, close it, or go to its first child or its parent (WAI-ARIA). */
import type { NodeLine } from '../../trace/inspection.ts';

export type TreeStep =
  { readonly type: 'toggle'; readonly key: string } | { readonly type: 'goTo'; readonly index: number };

/**
 * @param lines - Those that are loaded.
 * @param active - Index of the line that keys act on.
 * @returns Null for other keys, and where there is nothing to open or close.
 */
export function treeStep(key: string, lines: readonly NodeLine[], active: number): TreeStep | null {
  const line = lines[active];
  if (line === undefined) return null;
  const { isOpen, children, level } = line;
  switch (key) {
    case 'ArrowRight':
      if (children === 0) return null;
      return isOpen ? { type: 'goTo', index: active + 1 } : { type: 'toggle', key: line.key };
    case 'ArrowLeft': {
      if (isOpen) return { type: 'toggle', key: line.key };
      const parent = lines.findLastIndex((other, index) => index < active && other.level < level);
      return parent < 0 ? null : { type: 'goTo', index: parent };
    }
    case 'Enter':
    case ' ':
      return children === 0 ? null : { type: 'toggle', key: line.key };
    default:
      return null;
  }
}
