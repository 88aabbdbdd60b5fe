/** Which servers the sites of a story have. */
import { type Path, ScenarioError, type ScenarioWarning } from '../../text/mistakes/scenarioError.ts';
import type { Cast } from '../resolve/servers.ts';
import { symbolicTargets } from '../words/vocabulary.ts';
import type { WrittenStory } from '../authored/plainStory.ts';

const TAKEN = [...symbolicTargets, 'all', 'any', 'none', 'running'];
const WILDCARDS: Readonly<Record<string, string>> = { '*': '.*?', '?': '.', '{site}': '([^.]+)' };
/** The time of a match grows with the power of their number. */
const WILDCARDS_MAX = 5;

function matchOf(pattern: string, host: string, path: Path): RegExpExecArray | null {
  if (pattern.split(/\*|\{site\}/).length > WILDCARDS_MAX + 1)
    throw new ScenarioError(path, { id: 'site.pattern', params: { max: WILDCARDS_MAX } });
  const source = pattern.replaceAll(/\{site\}|\W/g, (part) => WILDCARDS[part] ?? `\\${part}`);
  return new RegExp(`^${source}$`, 'i').exec(host.toLowerCase());
}

/** @throws ScenarioError if no site has a server, or a server is in two. */
export function sitesOf(authored: NonNullable<WrittenStory['sites']>, { servers, spare, addresses }: Cast) {
  const hostsOf = (id: number) => addresses[id]?.addresses.map(({ host }) => host) ?? [];
  const matches = (pattern: string, id: number, path: Path) =>
    hostsOf(id)
      .map((host) => matchOf(pattern, host, path))
      .find((match) => match !== null);
  const sites = new Map<string, readonly number[]>();
  const warnings: ScenarioWarning[] = [];
  const siteOf = (id: number) => [...sites].find(([, ids]) => ids.includes(id))?.[0];
  function add(site: string, server: number): void {
    const other = siteOf(server);
    if (other === undefined) sites.set(site, [...(sites.get(site) ?? []), server]);
    else if (other !== site)
      throw new ScenarioError(['sites', site], { id: 'site.twice', params: { server, other } });
  }
  for (const id of servers) {
    const site = typeof authored === 'string' ? matches(authored, id, ['sites'])?.[1] : undefined;
    if (site !== undefined) add(site, id);
  }
  for (const [site, entries] of typeof authored === 'string' ? [] : Object.entries(authored)) {
    const path = ['sites', site];
    if (!isSiteName(site)) throw new ScenarioError(path, { id: 'site.name', params: {} }, { key: true });
    sites.set(site, []);
    for (const entry of [entries].flat()) {
      const ids = servers.filter((id) =>
        typeof entry === 'number' ? id === entry : matches(entry, id, path),
      );
      for (const id of ids) add(site, id);
      if (ids.length === 0)
        warnings.push({ path, within: null, problem: { id: 'site.empty', params: { entry } } });
    }
  }
  const outside = servers.filter((id) => siteOf(id) === undefined && !spare.includes(id));
  const params = { servers: outside.map((id) => [id, ...hostsOf(id).map((host) => `(${host})`)].join(' ')) };
  if (!servers.some(siteOf)) throw new ScenarioError(['sites'], { id: 'site.none', params });
  if (outside.length > 0)
    warnings.push({ path: ['sites'], within: null, problem: { id: 'site.outside', params } });
  return { sites, outside, warnings };
}

export const isSiteName = (word: string): boolean =>
  /^\p{L}[\p{L}\d_-]*$/u.test(word) && !TAKEN.includes(word);
