/** Links that are given to other people. */

/** Whether no other computer can open the link, as with that of `zablab view`. */
export function isLocal(link: string): boolean {
  const { protocol, hostname } = new URL(link);
  return (
    protocol === 'file:' || /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname)
  );
}

const languageIn = (link: string): string | null =>
  new URLSearchParams(new URL(link).hash.slice(1)).get('lang');

/** @param own - The address of this page. @returns The link with the language that was chosen there, if any. */
export function withLanguageOf(own: string, link: string): string {
  const language = languageIn(own);
  return language === null || languageIn(link) !== null ? link : `${link}&lang=${language}`;
}
