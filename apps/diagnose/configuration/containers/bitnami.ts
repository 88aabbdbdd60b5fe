/** What Bitnami's `setup.sh` does besides writing `zoo.cfg`: it checks the variables, and gives Java options. The sources are in `images.ts`. */
import { type Notice, notice } from '../notices.ts';
import { isKnown, UNKNOWN } from '../shell/words.ts';
import type { Place, Variable } from '../sourced.ts';
import { PLACEHOLDER } from '../templates.ts';

/** The script changes between the builds of a tag: the releases of which some builds may have a check, and of which all do. */
type Builds = { readonly some: RegExp; readonly all?: RegExp };
const RECENT = { some: /^/, all: /^3\.(?!4|5|6\.[0-3]$|7\.0$)/ };
const ANONYMOUS = { some: /^3\.(?!9\.(?:[5-9]|\d\d)|\d\d)/, all: /^3\.(?:[4-8]|9\.[0-2]$)/ };
const FIPS = { some: /^3\.(?:9(?!\.[0-2]$)|\d\d)/, all: /^3\.(?:9\.(?:[5-9]|\d\d)|\d\d)/ };
const NEWEST = { some: /^3\.(?:9(?!\.[0-4]$)|\d\d)/ };
/** What not all older builds of a release know: "3.5.6 ZOO_DATA_LOG_DIR=/log", or ids and roles in the list. */
const LATE =
  /^3\.[45]\S* ZOO_(?:SNAP|AUTOP|LISTEN|DATA_LOG|MAX_SESS)| ZOO_(?:CFG_|PEER_|SERVERS=.*:(?::|obs))/;
const PORTS = ['ZOO_PORT_NUMBER', 'ZOO_PROMETHEUS_METRICS_PORT_NUMBER', 'ZOO_ADMIN_SERVER_PORT_NUMBER'];
const USERS = ['ZOO_SERVER_USERS', 'ZOO_SERVER_PASSWORDS'];
const QUORUM_USERS = ['ZOO_QUORUM_SERVER_USERS', 'ZOO_QUORUM_SERVER_PASSWORDS'];
const LEARNER = ['ZOO_QUORUM_LEARNER_USER', 'ZOO_QUORUM_LEARNER_PASSWORD'];

export const isYes = (value: string): boolean => /^(?:1|yes|true)$/i.test(value);

/** The file in ZOO_SERVERS_FILE replaces ZOO_SERVERS, and likewise for each other variable. */
export function hideValuesInFiles(env: Map<string, Variable>): void {
  for (const [name, one] of env)
    if (name.endsWith('_FILE') && one.value) env.set(name.replace(/_FILE$/, ''), { ...one, value: UNKNOWN });
}

type Site = { readonly place: Place; readonly mounts: readonly { readonly at: string }[] };

/** @param tag - Its release. @param task - `keeps`: the container has a `zoo.cfg` already. */
export function setUp(env: Map<string, Variable>, tag: string, site: Site, task: 'writes' | 'keeps') {
  const [notices, { place }] = [[] as Notice[], site];
  const value = (name = '') => env.get(name)?.value || (['2181', '7000', '8080'][PORTS.indexOf(name)] ?? '');
  const check = ({ some, all }: Builds, names: readonly string[], isMet: boolean, why: Notice): void => {
    const { file, line } = env.get(names[0] ?? '') ?? place;
    const name = names.find((one) => !isKnown(value(one)) || PLACEHOLDER.test(value(one)));
    if (!some.test(tag) || (isMet && name === undefined)) return;
    if (name !== undefined) notices.push(notice('unsimulated', { file, line }, 'unknownValue', { name }));
    else if (all?.test(tag) === true) notices.push({ ...why, place: { file, line } });
    else notices.push(notice('doubt', { file, line }, 'someBuilds', { why }));
  };
  const need = (builds: Builds, name: string, isMet = value(name) !== '') =>
    check(builds, name.split('=', 1), isMet, notice('failure', null, 'variableMissing', { name }));
  const allow = (name: string, allowed: string, isMet = ['', ...allowed.split(', ')].includes(value(name))) =>
    check(RECENT, [name], isMet, notice('failure', null, 'valueRefused', { name, allowed }));

  const hasAuth = isYes(value('ZOO_ENABLE_AUTH'));
  const countIn = (name = ''): number => value(name).match(/[^;,\s]+/g)?.length ?? 0;
  const pair = (names: readonly string[]) =>
    check(
      RECENT,
      names,
      countIn(names[0]) === countIn(names[1]),
      notice('failure', null, 'unpaired', { names }),
    );
  for (const name of ['ZOO_ENABLE_AUTH', 'ZOO_TLS_CLIENT_ENABLE']) allow(name, 'yes, no', true);
  if (!hasAuth) need(ANONYMOUS, 'ALLOW_ANONYMOUS_LOGIN=yes', isYes(value('ALLOW_ANONYMOUS_LOGIN')));
  if (!hasAuth) need(NEWEST, 'ALLOW_EMPTY_PASSWORD=yes', isYes(value('ALLOW_EMPTY_PASSWORD')));
  if (hasAuth) need(FIPS, 'ZOO_FIPS_MODE=no', !isYes(value('ZOO_FIPS_MODE') || 'yes'));
  // At its first start, server 1 logs in to set the rights of the root.
  if (hasAuth && countIn(USERS[0]) !== 0) need({ some: /^/ }, 'ZOO_CLIENT_PASSWORD');
  pair(USERS);
  if (isYes(value('ZOO_ENABLE_QUORUM_AUTH'))) {
    for (const name of [...LEARNER, ...QUORUM_USERS]) need(RECENT, name);
    pair(QUORUM_USERS);
  }
  // The port for metrics counts even if they are off. Only some builds have the AdminServer on by default.
  const names = isYes(value('ZOO_ENABLE_ADMIN_SERVER') || 'yes') ? PORTS : PORTS.slice(0, 2);
  const isOfDefault = value('ZOO_ENABLE_ADMIN_SERVER') === '' && value(PORTS[0]) !== value(PORTS[1]);
  const differ = new Set(names.map(value)).size === names.length;
  check(isOfDefault ? { some: /^/ } : RECENT, names, differ, notice('failure', null, 'samePorts', { names }));
  for (const name of names) allow(name, '1024–65535', +value(name) >= 1_024 && +value(name) <= 65_535);
  for (const name of ['ZOO_TLS_CLIENT_AUTH', 'ZOO_TLS_QUORUM_CLIENT_AUTH']) allow(name, 'none, want, need');
  allow('ZOO_PEER_TYPE', 'observer, participant');

  // It writes into a mounted zoo.cfg or java.env, and exits if that is read-only.
  const open = task === 'keeps' ? / ZOO_PEER_TYPE=./ : RECENT.all.test(tag) ? null : LATE;
  const unknown = [...env.keys()].filter((name) => open?.test(`${tag} ${name}=${value(name)}`));
  if (task === 'writes' && site.mounts.some(({ at }) => at.endsWith('/java.env'))) unknown.push('java.env');
  if (unknown.length > 0) notices.push(notice('doubt', place, 'unknownVariables', { names: unknown }));
  if (task === 'keeps') return notices;
  // It exits if a key that it writes has no value.
  for (const side of ['CLIENT', 'QUORUM'].filter((one) => isYes(value(`ZOO_TLS_${one}_ENABLE`))))
    for (const store of ['KEY', 'TRUST']) need(RECENT, `ZOO_TLS_${side}_${store}STORE_FILE`);
  for (const name of env.keys()) if (name.startsWith('ZOO_CFG_') && value(name) === '') need(RECENT, name);
  const size = /-Xm[sx].*-Xm[sx]/.test(value('JVMFLAGS')) ? '' : value('ZOO_HEAP_SIZE') || '1024';
  if (size !== '') allow('ZOO_HEAP_SIZE', '512, 1024, …', /^\d+$/.test(size));
  const heap = /^\d+$/.test(size) ? `-Xmx${size}m -Xms${size}m` : '';
  if (/^3\.(?:6\.3|7\.1|8\.0)$/.test(tag)) notices.push(notice('note', null, 'bindRetry'));
  const retry = RECENT.all.test(tag) ? '-Dzookeeper.electionPortBindRetry=0' : '';
  env.set('JVMFLAGS', { ...(env.get('JVMFLAGS') ?? place), value: `${value('JVMFLAGS')} ${heap} ${retry}` });
  return notices;
}
