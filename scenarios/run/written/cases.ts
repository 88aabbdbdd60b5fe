/** Makes plain stories of one that has `roll`, `sites`, `forEach` or `zooCfgFile` (docs/design/stories.md). */
import { storyWithoutSecrets } from '../../story/resolve/withoutSecrets.ts';
import { containsQuorum, quorumSystemOf, weightOf } from '../../../model/index.ts';
import { writableLeader } from '../outages/service.ts';
import type { WrittenStory } from '../../story/authored/plainStory.ts';
import { castOf, resolveScenario } from '../../story/resolve/resolve.ts';
import { checkShape } from '../../story/shape/checkShape.ts';
import { writtenKeys, writtenShape } from '../../story/shape/scenarioShape.ts';
import { record } from '../../story/shape/shape.ts';
import { isSiteName, sitesOf } from '../../story/sites/sites.ts';
import { type Naming, THE_SITE, withIds } from '../../story/sites/withIds.ts';
import { micros } from '../../story/syntax/latencyText.ts';
import { inEachLanguage } from '../../text/translated.ts';
import type { Fields } from '../../story/parts.ts';
import { type Reading, withPlainSteps } from './procedure.ts';
import { jointStartOf, withLastStart } from './startOrders.ts';
import { withIdleCopies } from './idleCopies.ts';
import { type FileReader, withNamedFiles } from './namedFiles.ts';
import type { LocalText } from '../../text/language.ts';
import type { Scenario } from '../../story/authored/scenario.ts';
import { ScenarioError, type ScenarioWarning } from '../../text/mistakes/scenarioError.ts';
import { applySettings, parseSetting, type Setting } from '../../story/settings.ts';
import { writtenPath } from '../../story/origin.ts';
import { checkScenario, isWritten } from '../../story/shape/checkScenario.ts';
import { playStory } from '../play.ts';
import { say } from '../../text/message.ts';
import { suggest } from '../../text/suggest.ts';
import { withListsOfSides } from '../../story/syntax/readStory.ts';
import type { AuthoredZooCfg } from '../../story/authored/authoredEnsemble.ts';
import type { Cast } from '../../story/resolve/servers.ts';
import { type RollOrder, rollOrders } from '../../story/words/vocabulary.ts';
import { caught } from '../../../sim/data/thrown.ts';
import { asStored, migrated } from '../migration/migrate.ts';

/** One plain story of those that a written one stands for. */
export interface StoryCase {
  readonly story: Scenario;
  /** As in `FILE#east-3`; empty without `forEach`. */
  readonly name: string;
  readonly label?: LocalText;
  /** What `forEach` has made the order of its rolls. */
  readonly order?: RollOrder;
  /** What zablab has assumed about it. */
  readonly warnings: readonly ScenarioWarning[];
  /** The servers of each site. */
  readonly naming: Naming;
}

interface CaseOptions {
  /** Changes that will be made to each case. They decide who leads, and whom `all` means. */
  readonly settings?: readonly Setting[];
  /** Keys that each roll gets, to try another tool. */
  readonly roll?: Fields | undefined;
  /** Making a case can take an election, so the others are left out. */
  readonly only?: { readonly name: string } | 'first' | undefined;
}

/** @returns The story with ids for its sites and with plain steps. @throws ScenarioError about the story as it is written. */
function plain(written: unknown, naming: Naming, reading: Reading): Omit<StoryCase, 'name' | 'warnings'> {
  let [latest] = withIds(writtenShape, written, [], naming);
  try {
    const story = withPlainSteps(latest, reading);
    latest = story;
    resolveScenario(story);
    return { story: migrated(storyWithoutSecrets(withIdleCopies(story))), naming };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    let { problem } = error;
    if (problem.id === 'error.unknownWord' && problem.params.known.includes('the rest')) {
      const known = [...[...naming.sites.keys()].map(String), ...problem.params.known];
      problem = {
        ...problem,
        params: { ...problem.params, known, suggestion: suggest(problem.params.word, known) },
      };
    }
    throw new ScenarioError(writtenPath(latest, error.path), problem, {
      key: error.atKey,
      within: error.within,
    });
  }
}

function firstLeaderOf(story: Scenario, settings: readonly Setting[]): number | null {
  const { run } = playStory(resolveScenario(migrated(applySettings(asStored(story), settings))), {
    parts: { isUnchecked: true },
    everyUs: 50_000,
    isOver: ({ world }) => writableLeader(world.states()) !== null,
  });
  return writableLeader(run.world.states());
}

/** @throws ScenarioError if another server leads first: the case would not be what its name says. */
function ledBy(firstLeader: number, given: Scenario, settings: readonly Setting[]): Scenario {
  const story = asStored(given);
  // An election waits only 200 ms for a better vote, which is too short for a distant server.
  const lasting = `${micros(story.ensemble.startup ?? '0s') + 100_000}us`;
  const near = { at: '0s', slow: firstLeader, latency: '1ms', for: lasting, optional: true } as const;
  const steps = story.network === undefined ? story.steps : [...story.steps, near];
  const led = { ...story, ensemble: { ...story.ensemble, firstLeader }, steps };
  const found = firstLeaderOf(led, settings) ?? firstLeader;
  if (found === firstLeader) return migrated(led);
  throw new ScenarioError(['forEach'], { id: 'site.otherLeader', params: { firstLeader, found } });
}

/** A site also has the servers that a later file adds. */
function withServersOf(cast: Cast, ensemble: AuthoredZooCfg): Cast {
  const { servers, addresses } = castOf({ ensemble, steps: [] });
  const added = servers.filter((id) => !cast.servers.includes(id));
  return {
    ...cast,
    servers: [...cast.servers, ...added],
    spare: [...cast.spare, ...added],
    addresses: { ...addresses, ...cast.addresses },
  };
}

const noFiles: FileReader = (_names, path) => {
  throw new ScenarioError(path, { id: 'site.noFiles', params: {} });
};

/** @returns The cases that are wanted, and the names of all. @throws ScenarioError about the story as it is written. */
export function casesOf(
  written: unknown,
  readFiles: FileReader = noFiles,
  { settings = [], only: wanted, roll }: CaseOptions = {},
): { readonly cases: readonly StoryCase[]; readonly names: readonly string[] } {
  const withKey = (key: string) => settings.filter((one) => parseSetting(one).key === key);
  const asked = withKey('release').map(parseSetting).at(-1)?.value;
  const { story: value, ofSteps: files } = withNamedFiles(withListsOfSides(written), readFiles, asked);
  const { sites: authored, forEach, ...rest } = { ...(value as WrittenStory) };
  checkShape(record(writtenKeys), { sites: authored, forEach }, []);
  const each = [forEach ?? []].flat();
  // Other keys of the ensemble may name sites.
  const { servers, zooCfg, myid, release, spare } = Object(rest.ensemble) as Scenario['ensemble'];
  const bare = { zablab: 3, ensemble: { servers, zooCfg, myid, release, spare }, steps: [] };
  const first = authored === undefined ? null : castOf(checkScenario((servers ?? zooCfg) ? bare : rest));
  const cast = first && [...files.values()].reduce(withServersOf, first);
  const { sites = [], outside = [], warnings = [] } = cast === null ? {} : sitesOf(authored ?? {}, cast);
  if (
    each.includes('site') &&
    (cast === null || !JSON.stringify([rest.steps, rest.network]).includes(THE_SITE))
  )
    throw new ScenarioError(['forEach'], { id: 'site.forEach', params: {} });
  const hasRoll = Array.isArray(rest.steps) && rest.steps.some((step) => 'roll' in (Object(step) as object));
  const chosen = [...sites, ['', outside] as const].filter(([, ids]) => ids.length > 0);
  const all = (each.includes('site') ? chosen : [[null, []] as [null, number[]]]).flatMap(([site, ids]) => {
    const named = new Map([...sites].filter(([name]) => isSiteName(name)));
    if (site !== null) named.set(THE_SITE, ids);
    const plainWith = (leader: number | null, order?: RollOrder) =>
      plain(
        (authored ?? forEach) === undefined ? value : rest,
        { sites: named, servers: cast?.servers ?? [] },
        {
          fileOf: (index) => files.get(index),
          roll: { ...(order && { order }), ...roll },
          sizes: withKey('servers'),
          asRun: (story) =>
            migrated(
              applySettings(
                leader === null ? story : asStored(ledBy(leader, story, settings)),
                settings.filter((one) => parseSetting(one).key !== 'until'),
              ),
            ),
        },
      );
    const one = plainWith(null);
    const members = castOf(applySettings(one.story, settings));
    const isOther = (id: number) =>
      !members.spare.includes(id) && members.servers.includes(id) !== first?.servers.includes(id);
    if (first !== null && [...members.servers, ...first.servers].some(isOther))
      throw new ScenarioError(['sites'], {
        id: 'error.onlyOneKeyOf',
        params: { role: 'members', first: 'sites', second: '--servers' },
      });
    if (each.length === 0) return [{ made: () => one, name: '', site, leader: null as number | null }];
    const { ensemble } = resolveScenario(applySettings(one.story, settings)).run;
    const quorum = quorumSystemOf(ensemble.servers.filter(({ isSpare }) => isSpare !== true));
    const left = quorum.voters.filter((id) => !ids.includes(id));
    const of = quorum.kind === 'majority' ? quorum.voters.length : null;
    const params = { site: site ?? '', ids, left: containsQuorum(quorum, left) ? null : left.length, of };
    const electable = quorum.voters.filter((id) => weightOf(quorum, id) > 0);
    const isOfOrders = each.includes('order') && hasRoll;
    const others = isOfOrders && one.story.ensemble.firstLeader === undefined ? electable : [];
    const leaders = each.includes('leader') ? electable : [null, ...others];
    const orders = each.includes('order')
      ? hasRoll
        ? rollOrders
        : jointStartOf(one.story).servers
      : [undefined];
    if (orders.length === 0) throw new ScenarioError(['forEach'], { id: 'site.noRoll', params: {} });
    const pairs = leaders.flatMap((leader) => orders.map((order) => ({ leader, order })));
    return pairs.map(({ leader, order }) => ({
      // The order of a roll may depend on the leader.
      made: () =>
        typeof order === 'number'
          ? { ...one, story: migrated(withLastStart(asStored(one.story), order)) }
          : hasRoll
            ? plainWith(leader, order)
            : one,
      name: [
        site === '' ? 'none' : site,
        leader,
        typeof order === 'number' ? `${order}-last` : (order?.replace(' ', '-') ?? null),
      ]
        .filter((part) => part !== null)
        .join('-'),
      site,
      leader,
      ...(typeof order === 'string' && { order }),
      label: inEachLanguage((language) =>
        [
          site === null ? [] : say({ id: 'site.case', params }, language),
          leader === null ? [] : say({ id: 'site.leader', params: { leader } }, language),
          order === undefined ? [] : say({ id: 'site.order', params: { order } }, language),
        ]
          .flat()
          .join(' · '),
      ),
    }));
  });
  const seen = new Set<string>();
  const cases = all
    .filter(({ name }, index) => (wanted === 'first' ? index === 0 : name === (wanted?.name ?? name)))
    .flatMap(({ site, leader, made, ...about }): readonly StoryCase[] => {
      const led = caught(ScenarioError, () => {
        const one = made();
        return { one, story: leader === null ? one.story : ledBy(leader, one.story, settings) };
      });
      if (led instanceof ScenarioError) {
        // The story did not ask for this leader, and it cannot be one.
        if (led.problem.id === 'site.otherLeader' && !each.includes('leader') && !wanted) return [];
        throw led;
      }
      const { one, story } = led;
      if ('order' in about) {
        // Under the highest id, "by id" already takes the followers first.
        const played = JSON.stringify([site, leader ?? firstLeaderOf(story, settings), one.story.steps]);
        if (seen.has(played)) return [];
        seen.add(played);
      }
      return [{ ...one, ...about, story, warnings }];
    });
  return { cases, names: each.length === 0 ? [] : all.map(({ name }) => name) };
}

/** @returns The story with plain steps. @throws ScenarioError if it has several cases, of which a run would judge only one. */
export function onlyCaseOf(written: unknown): Scenario {
  if (!isWritten(written)) return migrated(written as Scenario);
  const { cases, names } = casesOf(written, noFiles, { only: 'first' });
  if (names.length > 1) throw new ScenarioError(['forEach'], { id: 'site.unread', params: {} });
  return (cases[0] as StoryCase).story;
}
