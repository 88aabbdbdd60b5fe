/** What clients know together: members, ids, a configuration, a decision. */
import { again, isError, watchUntil } from '../client.ts';
import { Agreed, OnlyOnce } from '../conditions.ts';
import { changeConfiguration, configurationOf } from '../configuration.ts';
import { joinGroup, membersOf } from '../group.ts';
import { newId } from '../ids.ts';
import { askSites, decide, vote } from '../twoPhaseCommit.ts';
import { all, NAMES, persist, prepare, type Trial } from './trial.ts';

/** An observer finds all providers at their addresses, and none once their sessions have ended. */
export const group: Trial = async (clients) => {
  await prepare(clients, '/group');
  let isSeen = false;
  const providers = all(clients, async (zk, name) => {
    await joinGroup(zk, '/group', name, `${name}:80`);
    // Without a session, `nextEvent` ends in an error.
    while (!isSeen) await (zk.state === 'CLOSED' ? zk.nextEvent() : zk.sleep(500));
    await zk.close();
  });
  const observer = persist(clients, 'observer', async (zk) => {
    for await (const found of membersOf(zk, '/group')) {
      for (const [name, address] of found)
        if (address !== `${name}:80`) throw new Error('a provider has a wrong address');
      isSeen ||= found.size === NAMES.length;
      if (isSeen && found.size === 0) return;
    }
  });
  await Promise.all([providers, observer]);
};

export const ids: Trial = async (clients) => {
  await prepare(clients, '/ids');
  const given = new OnlyOnce('is given out');
  await all(clients, async (zk) => {
    for (let count = 0; count < 4; count++) given.happens(await newId(zk, '/ids'));
  });
};

/** Each change counts once, and a client that watches sees them in order, up to the last. */
export const configuration: Trial = async (clients) => {
  await prepare(clients, '/conf', '0');
  const watching = persist(clients, 'watcher', async (zk) => {
    let last = -1;
    for await (const data of configurationOf(zk, '/conf')) {
      if (Number(data) <= last) throw new Error('a configuration is not newer than the one before');
      last = Number(data);
      if (last >= NAMES.length) return;
    }
  });
  const changing = all(clients, (zk, name) =>
    changeConfiguration(zk, '/conf', name, (data) => String(Number(data) + 1)),
  );
  const [lostSessions] = await Promise.all([changing, watching]);
  await persist(clients, 'reader', async (zk) => {
    const { data } = await again(zk, () => zk.getData('/conf'));
    if (Number(data) > NAMES.length + lostSessions) throw new Error('a change is made twice');
  });
};

/** All learn the same decision: commit if, and only if, each site voted for it. */
export const twoPhaseCommit: Trial = async (clients, choices) => {
  const against = choices.some<string>(NAMES, 20);
  const agreed = new Agreed();
  agreed.says('the count of votes', against.length === 0 ? 'commit' : 'abort');
  const sites = all(clients, async (zk, name) => {
    await watchUntil(zk, () => zk.exists('/sale', true));
    agreed.says(name, await vote(zk, '/sale', name, against.includes(name) ? 'abort' : 'commit'));
  });
  const coordinator = persist(clients, 'coordinator', async (zk, name, lost) => {
    await askSites(zk, '/sale', NAMES).catch((error: unknown) => {
      if (lost === 0 || !isError(error, 'NODEEXISTS')) throw error;
    });
    agreed.says(name, await decide(zk, '/sale', NAMES));
  });
  await Promise.all([sites, coordinator]);
};
