/** Times in logs, as milliseconds since 1970. One without a zone is taken as it is written. */

export const DAY_MS = 86_400_000;

/** Far more than any initLimit: within this time a role serves, or fails with a line. */
export const JOINING_MAX_MS = 600_000;

/** Source: Howard Hinnant, "chrono-compatible low-level date algorithms". */
function daysOf(year: number, month: number, day: number): number {
  const fromMarch = month <= 2 ? year - 1 : year;
  const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1;
  return (
    365 * fromMarch +
    Math.floor(fromMarch / 4) -
    Math.floor(fromMarch / 100) +
    Math.floor(fromMarch / 400) +
    dayOfYear -
    719_468
  );
}

const DATED =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ]+(\d\d):(\d\d):(\d\d)(?:[,.](\d{1,3})\d*)?(?:([+-]\d\d):?(\d\d))?/g;
const EPOCH =
  /"(?:timeMillis|@?timestamp|ts|time)": ?"?(\d{10})\.?(\d{0,3})|"epochSecond": ?(\d{10}), ?"nanoOfSecond": ?(\d+)/;
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
/** The `DATE` of log4j, and Tomcat's form of it. */
const NAMED_MONTH = new RegExp(String.raw`(\d\d)[ -](${MONTHS.join('|')})[ -](\d{4}) (?=\d\d:)`);
const UNDATED = /(?<![\d:.])(\d\d):(\d\d):(\d\d)(?:[,.](\d{3}))?(?![\d:])/;

const timeOfDay = (hours = '', minutes = '', seconds = '', fraction = ''): number =>
  ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000 + Number(fraction.padEnd(3, '0'));

function dated(parts: RegExpExecArray): number {
  const [, year, month, day, hours, minutes, seconds, fraction, zoneHours, zoneMinutes] = parts;
  const zoneMs =
    zoneHours === undefined
      ? 0
      : (Number(zoneHours) * 60 + Number(`${zoneHours[0] ?? ''}${zoneMinutes ?? ''}`)) * 60_000;
  return (
    daysOf(Number(year), Number(month), Number(day)) * DAY_MS +
    timeOfDay(hours, minutes, seconds, fraction) -
    zoneMs
  );
}

/** @returns The first time of a line; that of a wrapper only if it has milliseconds. Null if there is none. */
export function timeIn(line: string): number | null {
  DATED.lastIndex = 0;
  const first = DATED.exec(line);
  if (first !== null) return dated(first[7] === undefined ? (DATED.exec(line) ?? first) : first);
  const [, whole, fraction = '', seconds, nanos] = EPOCH.exec(line) ?? [];
  if (whole !== undefined) return Number(whole + fraction.padEnd(3, '0'));
  if (seconds !== undefined) return Number(seconds) * 1_000 + Math.floor(Number(nanos) / 1e6);
  const undated = UNDATED.exec(line);
  if (undated === null) return null;
  const [, day, month, year] = NAMED_MONTH.exec(line) ?? [];
  const days = month === undefined ? 0 : daysOf(Number(year), MONTHS.indexOf(month) + 1, Number(day));
  return days * DAY_MS + timeOfDay(undated[1], undated[2], undated[3], undated[4]);
}

const padded = (value: number, length = 2): string => String(value).padStart(length, '0');

/** @returns `2026-12-25T12:09:38.669Z`. */
export function isoTime(atMs: number): string {
  const days = Math.floor(atMs / DAY_MS);
  let year = 1969 + Math.floor(days / 366);
  while (daysOf(year + 1, 1, 1) <= days) year++;
  let month = 12;
  while (month > 1 && daysOf(year, month, 1) > days) month--;
  const ms = Math.floor(atMs - days * DAY_MS);
  const clock = [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1_000) % 60]
    .map((part) => padded(Math.floor(part)))
    .join(':');
  return `${padded(year, 4)}-${padded(month)}-${padded(days - daysOf(year, month, 1) + 1)}T${clock}.${padded(ms % 1_000, 3)}Z`;
}

/** Times without a date count their days from 0; no dated log is this old. */
const UNDATED_MAX_MS = 3_650 * DAY_MS;

/** A time without a date that steps back by more than half a day is after midnight. */
export const nearDayOf = (beforeAt: number, at: number): number =>
  at < DAY_MS ? at + DAY_MS * Math.max(0, Math.round((beforeAt - at) / DAY_MS)) : at;

/** The same, unless the time before it has a date: then it begins another log. */
export const onDayOf = (beforeAt: number, at: number): number =>
  beforeAt < UNDATED_MAX_MS ? nearDayOf(beforeAt, at) : at;

/** Stack traces have no times; none is this long. */
const LINES_BACK = 200;

/** @returns The time of the last such line that ends before `end`. */
export function timeBefore(text: string, end: number, fits: (line: string) => boolean): number | null {
  for (let count = 0, to = end - 1; to > 0 && count < LINES_BACK; count++) {
    const from = text.lastIndexOf('\n', to - 1) + 1;
    const line = text.slice(from, to);
    const at = fits(line) ? timeIn(line) : null;
    if (at !== null) return at;
    to = from - 1;
  }
  return null;
}
