const WEEKDAYS = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed'];
const MONTHS = ['Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec', 'Jan', 'Feb'];
const { floor } = Math;

/** @returns `Mon Dec 21 05:40:28 UTC 2026`: a date as Java prints it. `Date` is not available below `cli`. */
export function dateText(ms: number): string {
  const days = floor(ms / 86_400_000);
  const seconds = floor(ms / 1_000) - days * 86_400;
  // Years count from 1 March of the year 0, so that a leap day is the last of its year.
  const firstDayOf = (year: number): number =>
    365 * year + floor(year / 4) - floor(year / 100) + floor(year / 400) - 719_468;
  let year = floor(days / 365.2425) + 1_971;
  while (firstDayOf(year) > days) year--;
  const month = floor((5 * (days - firstDayOf(year)) + 2) / 153);
  const day = days - firstDayOf(year) - floor((153 * month + 2) / 5) + 1;
  const two = (number: number): string => String(floor(number)).padStart(2, '0');
  const time = [seconds / 3_600, (seconds / 60) % 60, seconds % 60].map(two).join(':');
  return `${WEEKDAYS.at(days % 7)} ${MONTHS[month]} ${two(day)} ${time} UTC ${year + (month >= 10 ? 1 : 0)}`;
}
