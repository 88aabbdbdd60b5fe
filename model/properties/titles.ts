import { ownTitles } from './ownTitles.ts';

/** @returns What people call it; a name without a title is its own. */
export const propertyTitle = (name: string): string =>
  (Object.hasOwn(ownTitles, name) ? ownTitles[name] : undefined) ?? name;
