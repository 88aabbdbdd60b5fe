/** Does to a simulated ensemble what the recorder did to a real one. */
import type { OwnZooCfg } from '../../../model/configuration/configuration.ts';
import { bytesOf } from '../../../model/znodes/wire/utf8.ts';
import type { SeenObservation } from '../../../sim/index.ts';
import { reportedMode } from '../../../model/server/portAnswers.ts';
import { answerWord } from '../../../apps/serve/fourLetterWords/answer.ts';
import type { FourLetterWord } from '../../../apps/serve/fourLetterWords/words.ts';
import { Host } from '../../../clients/host/host.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { RawConnection } from '../service/rawConnection.ts';
import type { Keyed } from '../../../scenarios/story/shape/typed.ts';
import type { Input } from './readOperations.ts';
import { shownReply } from './requests.ts';
import { logHas, shownDisk, shownProcess } from './snapshot.ts';

const SECOND_US = 1_000_000;
const SETTLE_US = 60 * SECOND_US;
/** No recorded pause reaches `syncLimit`, and the recorder waited this long for a server that does not serve. */
const SETTLE_IN_PAUSE_US = 6 * SECOND_US;
const REPLY_US = 10 * SECOND_US;
const SESSION_MS = 3_600_000;

interface Client {
  readonly connection: RawConnection;
  /** Xids, oldest first. */
  readonly awaited: number[];
}

export class Operator {
  private readonly host: Host;
  private readonly clients = new Map<string, Client>();
  /** Of each server that was started. */
  private readonly zooCfgs = new Map<number, OwnZooCfg | undefined>();
  private readonly exits = new Map<number, Keyed>();
  private edition = 0;

  constructor(story: Scenario) {
    this.host = new Host(story, { service: { eventsNeedRead: true }, onSeen: (seen) => this.note(seen) });
  }

  /** @returns The fields that the recorder adds to such an action. */
  perform(input: Input): Keyed {
    const { host } = this;
    switch (input.kind) {
      case 'start':
        return this.start(input);
      case 'kill':
      case 'pause':
      case 'resume':
        for (const process of input.servers) host.ensemble.inject({ kind: input.kind, process });
        return {};
      case 'settle':
        host.tick(host.servers.some((id) => host.isPaused(id)) ? SETTLE_IN_PAUSE_US : SETTLE_US);
        return { servers: this.ofEach((id) => ({ ...this.processOf(id), ...this.diskOf(id) })) };
      case 'logged':
        return this.logged(input);
      case 'connect':
        return { result: this.connect(input) };
      case 'word':
        return { result: { text: this.answer(input.word, input.server).trim() } };
      case 'learners': {
        const rows = this.answer('mntr', input.server).matchAll(/^zk_(learners|synced_\w+)\t(\d+)$/gm);
        return { result: Object.fromEntries([...rows].map(([, key, value]) => [key, Number(value)])) };
      }
      default:
        return this.asClient(input);
    }
  }

  private start({ servers, list }: Extract<Input, { kind: 'start' }>): Keyed {
    for (const process of servers) {
      const zooCfg = list === null ? this.zooCfgs.get(process) : { ...list, edition: ++this.edition };
      this.zooCfgs.set(process, zooCfg);
      this.exits.delete(process);
      this.host.ensemble.inject({
        kind: 'start',
        process,
        ...(zooCfg === undefined ? {} : { argument: { zooCfg: { ...zooCfg } } }),
      });
    }
    return {};
  }

  /** `servers` are those whose logs have the transaction. */
  private logged({ servers, zxid }: Extract<Input, { kind: 'logged' }>): Keyed {
    const { host } = this;
    const hasLogged = (id: number): boolean => logHas(host.ensemble.diskOf(id), zxid);
    host.awaitThat(() => servers.every(hasLogged), SETTLE_US);
    host.tick(SECOND_US / 2);
    return { servers: servers.filter(hasLogged), disks: this.ofEach((id) => this.diskOf(id)) };
  }

  private connect(input: Extract<Input, { kind: 'connect' }>): Keyed {
    const { client, server, readOnly = false, lastZxidSeen, resume, superuser } = input;
    const earlier = this.clients.get(resume ?? '')?.connection.granted;
    if (earlier === undefined && typeof resume === 'string') return { outcome: 'no such client' };
    const wanted = { ...earlier, timeoutMs: SESSION_MS, readOnly, lastZxidSeen };
    const connection = new RawConnection(this.host, server, wanted, REPLY_US);
    this.clients.set(client, { connection, awaited: [] });
    const { granted, refusal } = connection;
    if (refusal !== null) return { outcome: 'reply-header', err: refusal };
    if (granted === null) return { outcome: connection.isLost ? 'closed' : 'silent' };
    if (granted.timeoutMs <= 0) return { outcome: 'expired' };
    if (superuser === true) connection.send({ type: 'auth', scheme: 'digest', auth: bytesOf('super:test') });
    this.host.tick(SECOND_US / 100);
    return { outcome: 'connected', readOnly: granted.readOnly };
  }

  private asClient(input: Extract<Input, { kind: 'call' | 'send' | 'receive' | 'poll' }>): Keyed {
    const client = this.clients.get(input.client);
    if (client === undefined) return { result: { err: 'no such client' } };
    const { connection, awaited } = client;
    if ('request' in input) awaited.push(connection.send(input.request));
    if (input.kind === 'send' || input.kind === 'poll') {
      this.host.tick(input.kind === 'poll' ? SECOND_US : SECOND_US / 100);
      const answered =
        connection.isLost || connection.hasNewEvent || awaited.some((xid) => connection.hasReply(xid));
      return input.kind === 'poll' ? { result: { answered } } : {};
    }
    const xid = (input.kind === 'call' ? awaited.pop() : awaited.shift()) ?? 0;
    const reply = connection.replyTo(xid);
    const events = connection.eventsBefore(xid).map(({ type, path }) => [type, path]);
    const fields =
      reply === null ? { err: connection.isLost ? 'CONNECTIONLOSS' : 'no reply' } : shownReply(reply);
    // The recorder is slower than a commit is on its way to the other servers.
    this.host.tick(SECOND_US / 100);
    return { result: { ...fields, ...(events.length === 0 ? {} : { events }) } };
  }

  private answer(word: FourLetterWord, id: number): string {
    const { ensemble } = this.host;
    const state = ensemble.serverAt(id);
    if (state === null) return '';
    return answerWord(word, {
      state,
      mode: reportedMode(state),
      traffic: ensemble.traffic,
      port: { port: 0, connections: [], environment: {} },
    });
  }

  private ofEach(shown: (id: number) => Keyed): Keyed {
    return Object.fromEntries([...this.zooCfgs.keys()].map((id) => [id, shown(id)]));
  }

  private diskOf(id: number): Keyed {
    return shownDisk(this.host.ensemble.diskOf(id), this.zooCfgs.get(id));
  }

  private processOf(id: number): Keyed {
    const { ensemble } = this.host;
    const server = ensemble.serverAt(id);
    if (server === null) return this.exits.get(id) ?? { mode: 'down' };
    return ensemble.isPaused(id) ? { mode: 'paused' } : shownProcess(server, ensemble.modeOf(id));
  }

  private note({ kind, process, data }: SeenObservation): void {
    if (kind === 'startRefused') {
      const { reason } = data as { readonly reason: string };
      this.exits.set(process, {
        reason: reason === 'notAMember' ? `My id ${process} not in the peer list` : reason,
      });
    } else if (kind === 'exit') {
      const { code } = data as { readonly code: number };
      this.exits.set(process, { mode: 'exited', exitCode: code, ...this.exits.get(process) });
    }
  }
}
