/** `serve`, its library and the shell judge the built-in properties. */
import { PassThrough } from 'node:stream';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { serve, type ServeCommandOptions } from '../../../cli/commands/serve/serve.ts';
import { serve as serveHere } from '../../../cli/entries/serve.ts';
import { contextOf } from '../../../cli/terminal/context.ts';
import { folderWith } from '../../cli/terminal.ts';
import { typed } from './shell/typed.ts';
import { anyone, TestClient } from './testClient.ts';

const BUG = ['variants=ack-before-sync'];
const VIOLATED = '"proposals are synced before their ACK" is violated';
const STORY = 'zablab: 3\nensemble: { servers: 3 }\nuntil: 60s\nsteps:\n  - { at: 0s, start: all }\n';

async function served(verbs: readonly string[], options: ServeCommandOptions, story?: string) {
  const folder = folderWith(story === undefined ? {} : { 'story.yaml': story });
  onTestFinished(() => folder.remove());
  const written = { out: '', err: '' };
  const outputOf = (name: keyof typeof written) => ({
    isTTY: false,
    columns: 80,
    write: (text: string): void => void (written[name] += text),
  });
  const io = { stdout: outputOf('out'), stderr: outputOf('err'), env: {}, directory: folder.path };
  const context = contextOf({ ...io, onInterrupt: () => () => {} }, 'en');
  const input = new PassThrough().end(verbs.join('\n'));
  const code = await serve(
    story === undefined ? [] : ['story.yaml'],
    { port: '0', ...options },
    context,
    input,
  );
  return { code, ...written };
}

it('serve reports a violation at once and at its end, also after a reset, and exits with 1', async () => {
  const { code, out, err } = await served(['create /a', 'verdict', 'reset', 'verdict'], { set: BUG });
  expect(code).toBe(1);
  expect(out).toMatch(new RegExp(`ok failed: ${VIOLATED}\nok reset\nok no verdict: nothing happened`));
  expect(err).toBe(`✗ ${VIOLATED}\nfailed: ${VIOLATED}\n`);
});

it.each([
  [0, '', ['status', 'kill 9', 'on delete: loseReply'], undefined],
  [0, 'ok passed', ['create /a', 'verdict'], `${STORY}expect: [{ leader: 3 }]\n`],
  [1, 'ok failed: ', ['kill 3', 'tick 5s', 'verdict'], `${STORY}expect: [{ leader: 3 }]\n`],
  [3, '', ['create /a'], `${STORY}  - { at: 20s, kill: 1 }\nexpect: [{ state: { 1: down } }]\n`],
])('without --strict, serve exits with %i: %s %j', async (code, text, verbs, story) => {
  expect(await served(verbs, {}, story)).toMatchObject({
    code,
    out: expect.stringContaining(text) as string,
  });
});

describe('serve --strict', () => {
  const expectsData = `${STORY}expect:\n  - { leader: 3 }\n`;
  const breaks = `${STORY}breaks: [proposals are synced before their ACK]\n`;
  const expectsDown = (step: string, id = 1) => `${STORY}  - ${step}\nexpect: [{ state: { ${id}: down } }]\n`;
  const back = `${STORY}  - { at: 0s, kill: 1, for: 20s }\nexpect: [{ state: { 1: FOLLOWING } }]\n`;
  it.each([
    [3, 'before the step { at: 20s, kill: 1 } was', ['create /a'], {}, expectsDown('{ at: 20s, kill: 1 }')],
    [3, 'before the step', ['create /a'], {}, expectsDown('{ at: 0s, on: delete, kill: 1 }')],
    [3, 'before the step { at: 0s, kill: 1, for: 20s }', ['create /a'], {}, back],
    [1, 'not met: 2 is down', ['tick 2s'], {}, expectsDown('{ at: 1s, kill: 1 }', 2)],
    [
      1,
      'not met: 2 is down',
      ['tick 2s'],
      {},
      expectsDown('{ after: 9th leaderEstablished, kill: 1, optional: true }', 2),
    ],
    [3, 'nothing happened', ['heal', 'lag 1 0s', 'slow 1 normal', 'start 1', 'resume 1'], {}, undefined],
    [0, '', ['lag 1 1s'], {}, undefined],
    [0, '', ['start all'], { stopped: 'all' }, undefined],
    [0, '', ['create /a'], {}, undefined],
    [0, '', ['create /a', 'kill all'], {}, undefined],
    [0, '', ['reset', 'create /a', 'reset'], {}, undefined],
    [1, VIOLATED, ['create /a', 'reset'], { set: BUG }, undefined],
    [3, 'nothing happened', ['status'], {}, undefined],
    [3, 'no server', ['tick 1s'], { stopped: 'all' }, undefined],
    [3, '"on 1st delete: loseReply" never fired', ['create /a', 'on delete: loseReply'], {}, undefined],
    [3, 'kill: 1 } never happened', ['create /a'], {}, `${STORY}  - { at: 50s, kill: 1 }\n`],
    [3, '"kill anObserver" found nothing', ['create /a', 'kill anObserver', 'reset'], {}, undefined],
    [3, '"pause 1 for 1s" found nothing', ['kill 1', 'pause 1 for 1s'], {}, undefined],
    [3, '"expire all" found nothing', ['create /a', 'expire all'], {}, undefined],
    [3, '"disconnect all" found no such client', ['create /a', 'disconnect all'], {}, undefined],
    [3, '"isolate all for 1s" found no such client', ['create /a', 'isolate all for 1s'], {}, undefined],
    [3, 'held nothing', ['hold 3>1 trunc', 'create /a'], {}, undefined],
    [0, '', ['hold 3>1 commit', 'create /a'], {}, undefined],
    [3, '"kill 9" was answered with an error', ['create /a', 'kill 9'], {}, undefined],
    [3, '"create /b/c" was answered with an error', ['create /a', 'create /b/c'], {}, undefined],
    [0, '', ['kill 1', 'kill all', 'start all', 'start 1', 'heal', 'resume 2', 'exists /a'], {}, undefined],
    [0, '', ['tick 51s'], {}, `${STORY}  - { at: 50s, kill: 1 }\n`],
    [0, '', ['create /a'], {}, expectsData],
    [1, 'failed: ', ['kill 3', 'tick 5s'], {}, expectsData],
    [0, '', ['create /a'], { set: BUG }, breaks],
    [3, 'synced before', ['create /a'], {}, breaks],
  ])('exits with %i: %s %j', async (code, text, verbs, options, story) => {
    expect(await served(verbs, { ...options, strict: true }, story)).toMatchObject({
      code,
      err: expect.stringContaining(text) as string,
    });
  });
});

it('the shell reports a violation, and fails for it', async () => {
  const text = expect.stringMatching(`✗ ${VIOLATED}\n[^]*failed: ${VIOLATED}`) as string;
  expect(await typed(['create /a'], { set: BUG })).toEqual({ code: 1, text });
  expect(await typed(['create /a'], { set: BUG, strict: true })).toEqual({ code: 1, text });
  expect(await typed(['create /a', 'verdict'], { strict: true })).toEqual({
    code: 0,
    text: 'Created /a\npassed\n',
  });
});

it('the shell has no verdict after a verb that found nothing, until a reset', async () => {
  const idle = 'no verdict: the verb "kill anObserver" found nothing to act on\n';
  const lines = ['kill anObserver', 'verdict', 'reset', 'create /a', 'verdict'];
  expect(await typed(lines, { strict: true })).toEqual({
    code: 3,
    text: expect.stringMatching(`^ok kill anObserver\n${idle}[^]*\npassed\n${idle}$`) as string,
  });
});

describe('the library', () => {
  it.each([
    ['kill anObserver', 'noVerdict'],
    ['kill 1', 'passed'],
    ['hold 3>1 trunc', 'noVerdict'],
  ])('judges a trigger whose verb is %s: %s', async (verb, verdict) => {
    const ensemble = await serveHere();
    ensemble.do(`on reply to create: ${verb}`);
    const client = new TestClient(ensemble.connectString.split(',')[2] ?? '');
    await client.open();
    await client.ask({ type: 'create', path: '/a', data: null, acl: anyone, flags: 0 });
    await ensemble.close();
    expect(ensemble.verdict).toBe(verdict);
  });

  it.each([
    [1, 'passed'],
    [2, 'noVerdict'],
  ])('judges %i times `disconnect all` with one client: %s', async (times, verdict) => {
    const ensemble = await serveHere();
    await new TestClient(ensemble.connectString.split(',')[0] ?? '').open();
    for (let count = 0; count < times; count++) ensemble.do('disconnect all');
    await ensemble.close();
    expect(ensemble.verdict).toBe(verdict);
  });

  it('lets a test fail for a violation, once after a reset', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const ensemble = await serveHere({ set: BUG, strict: true });
    ensemble.assertHolds();
    ensemble.do('create /a');
    expect(warn).toHaveBeenCalledWith(`✗ ${VIOLATED}`);
    ensemble.reset();
    expect(() => ensemble.assertHolds()).toThrow(VIOLATED);
    ensemble.assertHolds();
    expect(ensemble.verdict).toBe('failed');
    await expect(ensemble.close()).rejects.toThrow(VIOLATED);
  });

  it('rejects at its end after a violation that the test has not asked about', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const violated = async (options = {}) => {
      const ensemble = await serveHere({ set: BUG, ...options });
      ensemble.do('create /a');
      return ensemble;
    };
    await expect((await violated()).close()).rejects.toThrow(VIOLATED);
    await (await violated({ strict: false })).close();
    const asked = await violated();
    expect(asked.verdict).toBe('failed');
    await asked.close();
  });

  it('lets a test fail if its trigger has not fired', async () => {
    const ensemble = await serveHere();
    onTestFinished(() => ensemble.close());
    ensemble.do('on delete: loseReply');
    expect(() => ensemble.assertHolds()).toThrow('never fired');
  });

  it('lets a test fail if no server has run, but not if it has stopped them', async () => {
    const ensemble = await serveHere({ stopped: 'all' });
    onTestFinished(() => ensemble.close());
    expect(() => ensemble.assertHolds()).toThrow('no verdict: no server');
    for (const verb of ['start all', 'kill all', 'reset']) {
      ensemble.do(verb);
      ensemble.assertHolds();
    }
  });

  it.each([
    ['/a', 'passed'],
    ['/no/parent', 'noVerdict'],
  ])('a client that creates %s: %s', async (path, verdict) => {
    const ensemble = await serveHere();
    const client = new TestClient(ensemble.connectString.split(',')[0] ?? '');
    await client.open();
    await client.ask({ type: 'exists', path, watch: false });
    await client.ask({ type: 'create', path, data: null, acl: anyone, flags: 0 });
    await ensemble.close();
    expect(ensemble.verdict).toBe(verdict);
  });

  it.each([
    [3, { key: 'options' }],
    [{ strikt: true }, { key: 'strikt', suggestion: 'strict' }],
    [{ strict: 'no' }, { key: 'strict' }],
    [{ set: 'tickTime=500' }, { key: 'set' }],
    [{ stopped: 3 }, { key: 'stopped' }],
    [{ port: -1 }, { key: 'port' }],
    [{ host: '' }, { key: 'host' }],
  ])('refuses %j', async (options, params) => {
    await expect(serveHere(options as never)).rejects.toMatchObject({ problem: { params } });
  });
});
