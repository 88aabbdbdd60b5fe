/** How clients are called: by the name that a story gives them, or by their number. */
export type ClientLabel = string | number;

/** @param word - For `client`: `client 2`, but `alice`. */
export const clientText = (label: ClientLabel, word: string): string =>
  typeof label === 'number' ? `${word} ${label}` : label;

/** @returns One letter or number, where there is no room for a name. */
export const clientSign = (label: ClientLabel): string =>
  typeof label === 'number' ? String(label) : (Array.from(label)[0] ?? '').toUpperCase();
