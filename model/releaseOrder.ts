/** The order of releases by their numbers. */
export const rankOf = (release: string): number =>
  release.split('.').reduce((rank, part) => rank * 1_000 + Number(part), 0);

export const isEarlier = (a: string, b: string): boolean => rankOf(a) < rankOf(b);

export const isSameLine = (a: string, b: string): boolean =>
  Math.floor(rankOf(a) / 1_000) === Math.floor(rankOf(b) / 1_000);
