/** The events from one leaf of a hash tree to the next. Apart from `hashTree.ts`, which the page's first load does not need. */
export const HASH_BLOCK_EVENTS = 1_024;
