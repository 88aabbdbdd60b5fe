/** The known answers of servers without a leader, and of the step `expire`. Source: `ReadOnlyZooKeeperServer`, `ReadOnlyRequestProcessor`. */
import type { AuthoredServerList } from '../../../scenarios/story/authored/authoredEnsemble.ts';
import type { AuthoredStep } from '../../../scenarios/story/authored/authoredStep.ts';
import type { RandomChoices } from '../../../scenarios/run/randomChoices.ts';
import type { ProgramClient } from '../programClient.ts';
import { create, Examination, getData, requireEqual, setData } from './examination.ts';

/** Of three servers. */
export const READ_ONLY_SETTINGS: Partial<AuthoredServerList> = {
  tickTime: 200,
  syncLimit: 2,
  maxNotificationInterval: 400,
  readOnlyMode: true,
  localSessionsEnabled: true,
  localSessionsUpgradingEnabled: true,
};

export const READ_ONLY_STEPS: readonly AuthoredStep[] = [
  { at: '0s', start: 'all' },
  { at: '2s', partition: [[1], [2], [3]], for: '7s' },
  { at: '12s', expire: 'all' },
];

/** All servers are read-only between these times, and have a leader again at the last. */
const [FROM_MS, UNTIL_MS, HEALED_MS] = [5_000, 9_000, 11_000];

/** By then clients have heard of the step `expire`, and no timeout of theirs is over. */
const EXPIRED_MS = 13_900;

const SHORT_MS = 1_000;

export async function readOnlyAnswers(client: ProgramClient, choices: RandomChoices): Promise<void> {
  const path = '/a';
  const sleepUntil = (atMs: number): Promise<void> => client.sleep(Math.max(0, atMs - client.now()));
  const global = await Examination.begin(client, path, { readOnly: true });
  await global.expect(create(path, 1));
  await sleepUntil(FROM_MS + choices.below(500));
  const options = { readOnly: true, timeout: SHORT_MS };
  const [brief, lasting] = [
    await Examination.begin(client, path, options),
    await Examination.begin(client, path, options),
  ];
  for (const request of [setData(path), create('/b'), { type: 'sync', path } as const])
    await brief.expect(request, 'NOTREADONLY');
  await brief.expect(getData('/b'), 'NONODE');
  await brief.expect({ type: 'closeSession' });
  await client.sleep(2 * SHORT_MS);
  await lasting.expect(getData(path));
  requireEqual('the end of the reads, before that of the partition', client.now() < UNTIL_MS, true);
  requireEqual('a global session at a read-only server', global.isConnected, false);
  const writer = await Examination.begin(client, path, { readOnly: false });
  requireEqual(
    'a client that refuses read-only servers, before the end of the partition',
    client.now() < UNTIL_MS,
    false,
  );
  await writer.expect(create('/b', 1));
  await sleepUntil(HEALED_MS);
  // Its client has opened another session, or has learnt that the first is over.
  if (lasting.isConnected) await lasting.expect(create('/c'));
  const local = await Examination.begin(client, path);
  await sleepUntil(EXPIRED_MS);
  requireEqual(
    'a global and a local session after `expire`',
    [writer.isConnected, local.isConnected],
    [false, false],
  );
}
