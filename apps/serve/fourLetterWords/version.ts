/** How a server names its version. Source: `Version.getFullVersion`. */
import type { Release } from '../../../model/index.ts';
import { minorOf } from './words.ts';

/** When each release was tagged. Some clients cannot read the output without a date. */
const dates: Readonly<Record<Release, string>> = {
  '3.4.5': '2012-11-19 00:18',
  '3.4.6': '2014-03-12 09:25',
  '3.4.9': '2016-09-03 04:26',
  '3.4.14': '2019-03-06 14:51',
  '3.5.5': '2019-05-03 11:42',
  '3.5.6': '2019-10-08 13:16',
  '3.5.7': '2020-02-10 10:23',
  '3.5.8': '2020-05-04 14:24',
  '3.5.9': '2021-01-06 19:46',
  '3.5.10': '2022-05-29 11:06',
  '3.6.2': '2020-09-04 12:34',
  '3.6.4': '2022-12-18 18:06',
  '3.7.2': '2023-10-06 09:46',
  '3.8.0': '2022-02-25 08:49',
  '3.8.1': '2023-01-25 16:29',
  '3.8.3': '2023-10-05 10:31',
  '3.8.4': '2024-02-12 22:09',
  '3.8.5': '2025-09-03 21:31',
  '3.8.6': '2026-01-28 20:21',
  '3.9.1': '2023-10-04 09:52',
  '3.9.2': '2024-02-12 20:50',
  '3.9.3': '2024-10-17 23:17',
  '3.9.4': '2025-08-19 19:50',
  '3.9.5': '2026-02-11 20:15',
  '3.10.0': '2026-11-10 16:55',
};

/** @returns `3.9.5-zablab, built on 2026-02-11 20:15 UTC`. Where the real server has the hash of a commit, this has `zablab`. */
export function versionOf(release: Release): string {
  const [date = '', time = ''] = dates[release].split(' ');
  const [year = '', month = '', day = ''] = date.split('-');
  const built = minorOf(release) < 7 ? `${month}/${day}/${year} ${time} GMT` : `${date} ${time} UTC`;
  return `${release}-zablab, built on ${built}`;
}
