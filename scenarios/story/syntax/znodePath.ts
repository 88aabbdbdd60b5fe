/** Source: `PathUtils.validatePath`, without the characters that no story needs. The root is not among them: no client creates it. */
export const isZnodePath = (path: string): boolean =>
  path.length <= PATH_LENGTH_MAX && /^(\/[\w.\-+:=@%~]+)+$/.test(path) && !/\/\.\.?(\/|$)/.test(path);

export const PATH_LENGTH_MAX = 256;
