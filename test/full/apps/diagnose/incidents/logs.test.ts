/** The logs of the recorded incidents, whole and in pieces, against what really happened. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { deriveStory } from '../../../../../apps/diagnose/logs/deriveStory.ts';
import { LogReader, type ReadLog } from '../../../../../apps/diagnose/logs/logReader.ts';
import { messages } from '../../../../../apps/diagnose/logs/messages.ts';
import { reportOf } from '../../../../../apps/diagnose/logs/report.ts';
import { chartFromLink } from '../../../../../apps/diagnose/logs/roleChart.ts';
import { isoTime, timeIn } from '../../../../../apps/diagnose/logs/time.ts';
import type { Timeline } from '../../../../../apps/diagnose/logs/timeline.ts';
import { packed } from '../../../../../scenarios/story/link/packed.ts';
import { storyFromLink } from '../../../../../scenarios/story/link/storyLink.ts';
import { zablab } from '../../../../cli/terminal.ts';
import { namesIn, textOf, truthOf, unpacked } from '../../../../apps/diagnose/incidents/corpus.ts';
import { logsOf, read, timelineFrom } from '../../../../apps/diagnose/incidents/reading.ts';

const leadersIn = ({ reigns }: Timeline): string[] => reigns.map(({ id, epoch }) => `${id}@${epoch}`);
const said = (text: string): string => JSON.stringify(reportOf(timelineFrom([['zk.log', text]])));

describe.each(namesIn('incidents'))('%s', (name) => {
  const truth = truthOf(name);
  const timeline = timelineFrom(logsOf(name));

  it('has the real leaders and outages, each with its lines', () => {
    expect(leadersIn(timeline)).toEqual(truth.leaders.map(({ id, epoch }) => `${id}@${epoch}`));
    expect(timeline.outages).toHaveLength(truth.outages.length);
    truth.outages.forEach(({ from, to }, index) => {
      // A process that is killed writes no line, so then the outage is shown only from its start.
      const outage = timeline.outages[index];
      expect(Math.abs((outage?.earliestAt ?? outage?.from ?? 0) - Date.parse(from))).toBeLessThan(1_100);
      expect(Math.abs((timeline.outages[index]?.to ?? 0) - Date.parse(to))).toBeLessThan(1_000);
    });
    const { leaders, elections, outages, troubles, notes, answer } = reportOf(timeline);
    for (const { sources } of [...leaders, ...elections, ...outages, ...troubles, ...notes])
      expect(sources).not.toEqual([]);
    // In `fresh-start` and `healthy` a server meets ZOOKEEPER-4394 while it joins.
    expect(answer).toBe(['session-expiry', 'snap'].includes(name) ? 'healthy' : 'problem');
  });

  it('gives a story that agrees', () => {
    expect(deriveStory(timeline)?.agrees).toBe(true);
  });

  it('invents nothing in any excerpt of one log', () => {
    const excerpts = logsOf(name).flatMap(([, text]) => {
      const lines = text.split('\n');
      return [
        text,
        ...lines.flatMap((_, index) =>
          index % 15 === 0 ? [20, 90].map((length) => lines.slice(index, index + length).join('\n')) : [],
        ),
      ];
    });
    for (const excerpt of excerpts) {
      const part = timelineFrom([['zk.log', excerpt]]);
      for (const { id, epoch } of part.reigns)
        expect(
          truth.leaders.some((real) => real.id === (id ?? real.id) && real.epoch === (epoch ?? real.epoch)),
        ).toBe(true);
      expect(part.outages.length).toBeLessThanOrEqual(truth.outages.length);
      expect(JSON.stringify(reportOf(part))).not.toMatch(/undefined|NaN|(?<!" is )null/);
    }
  });
});

it('clocks that differ are found', () => {
  const { servers } = timelineFrom(logsOf('partial-partition'));
  const errorsMs = servers.map(({ id, aheadMs }) =>
    Math.abs(aheadMs - ([28_800_000, -3_700, 0][(id ?? 0) - 1] ?? 0)),
  );
  expect(errorsMs.map((ms) => ms < 100)).toEqual([true, true, true]);
});

describe('the same logs give the same answer', () => {
  const logs = logsOf('election-port-blocked');
  const each = (change: (line: string, index: number) => string) =>
    logs.map(
      ([file, text], index) =>
        [
          file,
          text
            .split('\n')
            .map((line) => change(line, index))
            .join('\n'),
        ] as const,
    );
  const halves = logs.flatMap(([file, text]) => {
    const middle = text.indexOf('\n2026', text.length * 0.6) + 1;
    return [[file, text.slice(middle)] as const, [`${file}.1`, text.slice(0, middle)] as const];
  });
  const oldVote = (line: string): string =>
    line.replace(
      /Notification: my state:(\w+); n.sid:(\d), n.state:(\w+), n.leader:(\d), n.round:(\w+), n.peerEpoch:(\w+), n.zxid:(\w+).*/,
      'Notification: 1 (message format version), $4 (n.leader), $7 (n.zxid), $5 (n.round), $3 (n.state), $2 (n.sid), $6 (n.peerEpoch) $1 (my state)',
    );
  const expected = timelineFrom(logs).outages.map(({ from, to, cause }) => ({ from, to, cause }));

  it.each([
    ['with CRLF', each((line) => `${line}\r`)],
    [
      'with CR alone',
      each((line) => line).map(([file, text]) => [file, text.replaceAll('\n', '\r')] as const),
    ],
    ['from the journal', each((line, index) => `Dec 25 12:11:48 host${index} zkServer.sh[77]: ${line}`)],
    ["as Docker's JSON", each((line) => JSON.stringify({ log: `${line}\n`, stream: 'stdout' }))],
    [
      'with coloured prefixes in one file',
      [
        [
          'all',
          each((line, index) => `\u001b[36mzookeeper_${index}  |\u001b[0m ${line}`)
            .map(([, text]) => text)
            .join('\n'),
        ] as const,
      ],
    ],
    ['one after the other in one file', [['all', logs.map(([, text]) => text).join('')] as const]],
    ['rotated', halves],
    ['twice', [...logs, ...logs]],
    [
      'in the words of 3.4',
      each((line) =>
        /Peer state|Successfully conn|Disconnected from|UPTODATE|syncLimit/.test(line) ? '' : oldVote(line),
      ),
    ],
  ])('%s', (_name, changed) => {
    const timeline = timelineFrom(changed);
    expect(leadersIn(timeline)).toEqual(['3@1', '2@2']);
    expect(timeline.outages).toMatchObject(expected);
  });
});

describe('logs whose lines rarely name their server', () => {
  const logs = logsOf('leader-killed');
  const entries = (text: string) => text.trimEnd().split(/\n(?=\[\d{4})/);
  const changed = (change: (entry: string) => string) =>
    logs.map(([file, text]) => [file, entries(text).map(change).join('\n')] as const);
  const timeOf = (entry: string) => timeIn(entry) ?? 0;
  const json = (time: (at: number) => unknown) =>
    changed((entry) => JSON.stringify({ timestamp: time(timeOf(entry)), message: entry.slice(26) }));
  const merged = (prefix: (index: number) => string): string =>
    logs
      .flatMap(([, text], index) => entries(text).map((entry) => entry.replaceAll(/^/gm, prefix(index))))
      .toSorted((a, b) => timeOf(a) - timeOf(b))
      .join('\n');
  const quarters = (text: string) => {
    const all = entries(text);
    const size = Math.ceil(all.length / 4);
    return [3, 2, 1, 0].map((part) => `${all.slice(part * size, (part + 1) * size).join('\n')}\n`);
  };
  const midnight = Date.parse('2026-12-25T12:09:10Z');

  it.each<[string, (readonly [string, string])[]]>([
    ['milliseconds as text', json(String)],
    ['seconds with a fraction', json((at) => at / 1_000)],
    ['escaped JSON', json(isoTime).map(([file, text]) => [file, text.replaceAll('=', '\\u003d')])],
    [
      'no date, at midnight',
      changed((one) => isoTime(timeOf(one) - midnight + 864e5).slice(11, 23) + one.slice(25)),
    ],
    ['grep', [['all', merged((index) => `logs/zk${index}.log:`)]]],
    ['stern', [['all', merged((index) => `zk-${index} zookeeper `)]]],
    ['syslog', [['all', merged((index) => `Dec 25 12:00:00 h${index} zookeeper: `)]]],
    ['the newest piece first', logs.map(([file, text]) => [file, quarters(text).join('')])],
    [
      'dates in the names of rotated files',
      logs.flatMap(([file, text]) =>
        quarters(text).map(
          (part, age) => [age === 0 ? file : file.replace('.log', `-2026-12-25.${age}.log`), part] as const,
        ),
      ),
    ],
  ])('%s', (_name, files) => {
    const timeline = timelineFrom(files);
    expect(leadersIn(timeline)).toEqual(['3@1', '2@2']);
    expect(timeline.outages.map(({ from, to }) => Math.round(((to ?? 0) - from) / 100))).toEqual([8]);
  });

  it('mixed without a prefix, they give no leader', () => {
    expect(read(merged(() => ''))).toMatchObject({ isMixed: true, streams: [] });
  });
});

describe('a few lines of one server', () => {
  const line = (second: number, message: string): string =>
    `2020-01-02 03:04:${10 + second},000 [myid:1] - WARN  [x:Y@1] - ${message}\n`;
  const election = line(0, 'New election. My id =  1, proposed zxid=0x0');

  it.each([
    [
      `${election}${line(1, 'Cannot open channel to 2 at election address zk-1.zk:3888')}java.net.UnknownHostException: zk-1.zk\n`,
      /cannot resolve the name of 2.*Fetch the log of server 2/,
    ],
    [
      `${election}${[1, 2].map((at) => line(at, 'Have smaller server identifier, so dropping the connection: (3, 1)')).join('')}`,
      /reaches 3, which must dial back, and no line shows a vote from there/,
    ],
    [
      line(0, 'fsync-ing the write ahead log in SyncThread:1 took 3900ms which will adversely effect'),
      /waited 3\.9 s for a sync of its log/,
    ],
    [
      `${line(0, 'Exception when following the leader')}java.net.SocketTimeoutException: Read timed out\n${election}`,
      /lost its leader: nothing arrived.*Fetch the logs of the other servers/,
    ],
    [
      `${line(0, 'Exception when following the leader')}2020-01-02T03:04:10.0Z Caused by: Read timed out\n${election}`,
      /lost its leader: nothing arrived/,
    ],
    [
      line(0, 'Processing ruok command from /127.0.0.1:1').replace('WARN', 'INFO'),
      /Not known: these lines do not show/,
    ],
  ])('%#', (text, sentence) => {
    expect(said(text)).toMatch(sentence);
  });
});

describe('the reader', () => {
  const text = textOf('incidents/leader-paused/compose.log');

  it('does not depend on where its pieces end', async () => {
    const eventsOf = ({ streams, lines }: ReadLog) => [
      lines,
      streams.map(({ events }) => events.map(({ kind, line, reason }) => `${kind} ${line} ${reason}`)),
    ];
    const whole = eventsOf(read(text));
    await fc.assert(
      fc.property(fc.integer({ min: 7, max: 9_000 }), (size) => {
        const reader = new LogReader('zk.log');
        for (let at = 0; at < text.length; at += size) reader.read(text.slice(at, at + size));
        expect(eventsOf(reader.end())).toEqual(whole);
      }),
      { numRuns: 10 },
    );
  });

  it('answers for any mixture of whole and damaged lines', async () => {
    const lines = text.split('\n').filter((line) => messages.some((row) => line.includes(row.text)));
    const anyLine = fc
      .tuple(fc.constantFrom(...lines), fc.nat(600), fc.string())
      .map(([line, end, junk]) => line.slice(0, end) + junk);
    await fc.assert(
      fc.property(fc.array(anyLine, { maxLength: 60, size: 'max' }), (mixed) => {
        const timeline = timelineFrom([['zk.log', mixed.join('\n')]]);
        for (const { sources } of reportOf(timeline).leaders)
          expect(sources[0]?.line).toBeLessThanOrEqual(mixed.length);
        for (const { from, to } of timeline.outages) expect(to ?? from).toBeGreaterThanOrEqual(from);
      }),
    );
  });

  it('reads the times that it writes', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 4e12 }), (at) => {
        expect([isoTime(at), timeIn(isoTime(at))]).toEqual([new Date(at).toISOString(), at]);
      }),
    );
    expect(timeIn('25 Dec 2026 12:00:00,001 INFO')).toBe(Date.parse('2026-12-25T12:00:00.001Z'));
    expect(timeIn('2026-12-25T20:00:00,000+0800 [main] INFO')).toBe(Date.parse('2026-12-25T12:00:00Z'));
  });
});

describe('zablab diagnose LOG…', () => {
  const directory = unpacked('incidents/leader-partitioned');
  afterAll(() => rmSync(directory, { recursive: true }));
  const logs = ['zk1.log', 'zk2.log', 'zk3.log'];
  const diagnosed = (...argv: string[]) => zablab(['diagnose', ...argv], { directory });

  it('prints one screen with sources', async () => {
    const { code, out } = await diagnosed(...logs);
    expect(code).toBe(0);
    expect(out.split('\n').length).toBeLessThan(25);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      /server 2 led epoch 2 from 12:09:39\.4 on \[shown: zk2\.log:\d+\]/,
    );
  });

  it('reads gzip, and has leaders beside outages in JSON', async () => {
    writeFileSync(join(directory, 'packed'), gzipSync(textOf('incidents/leader-partitioned/zk3.log')));
    expect(
      JSON.parse((await diagnosed('zk1.log', 'zk2.log', 'packed', 'zoo.cfg', '--json')).out),
    ).toMatchObject({
      leaders: [
        { id: 3, epoch: 1, to: expect.stringMatching(/^2026-12-25T12:09:39/) as unknown },
        { id: 2, epoch: 2, to: null },
      ],
      outages: [{ from: expect.stringMatching(/^2026-12-25T12:09:28/) as unknown, cause: 'cutOff' }],
    });
  });

  it('takes an empty log beside others, and not alone', async () => {
    writeFileSync(join(directory, 'new.log'), '');
    expect((await diagnosed('new.log', ...logs)).out).toBe((await diagnosed(...logs)).out);
    expect((await diagnosed('new.log')).err).toContain('new.log: this log has no message');
  });

  it('writes a story, with a what-if', async () => {
    expect((await diagnosed(...logs, '--out', 'derived.yaml')).out).toContain(
      'zablab run derived.yaml --set syncLimit=2',
    );
    expect(readdirSync(directory)).toContain('derived.yaml');
  });

  it('`view` gives the link of the reconstruction, or else of the roles', async () => {
    const viewed = (...argv: string[]) =>
      zablab(['view', ...argv, '--page', 'https://example.org/'], { directory });
    const linked = async (key: string, ...files: string[]): Promise<string> =>
      new URLSearchParams((await viewed(...files)).out.trim().split('#')[1]).get(key) ?? '';
    expect(storyFromLink(await linked('file', ...logs, 'zoo.cfg')).name).toBe('reconstruction');
    const excerpt = textOf('incidents/leader-partitioned/zk1.log').split('\n').slice(0, 110);
    writeFileSync(join(directory, 'part.log'), excerpt.join('\n'));
    const link = await linked('logs', 'part.log');
    expect(chartFromLink(link)?.tracks).toMatchObject([{ name: '1' }]);
    expect(chartFromLink(link.slice(0, -20))).toBeNull();
    expect(chartFromLink(packed({ ...chartFromLink(link), tracks: [{ name: '1', bars: [{}] }] }))).toBeNull();
    expect((await viewed('zk1.log', 'story.yaml')).err).toContain('cannot be viewed together');
    expect((await viewed('zk1.log', '--seed', '2')).err).toContain('--seed changes a story');
  });

  it('prints no control character of a log or a name', async () => {
    writeFileSync(
      join(directory, 'a\u001b[2J.log'),
      textOf('incidents/leader-partitioned/zk1.log').replaceAll('zookeeper.version=', '$&\u001b[2J'),
    );
    expect((await diagnosed('a\u001b[2J.log')).out).not.toContain('\u001b');
  });

  it.each([
    [['cut.gz'], /cut\.gz.*gzip/],
    [['other.log'], /other\.log: this log has no message of a ZooKeeper server/],
    [['zk1.log', 'story.yaml'], /cannot be diagnosed together/],
    [['zk1.log', '--set', 'syncLimit=2'], /--set changes a story or a configuration/],
  ])('refuses %j in one line', async (argv, line) => {
    writeFileSync(join(directory, 'cut.gz'), gzipSync(textOf('incidents/healthy/zk1.log')).subarray(0, 900));
    writeFileSync(join(directory, 'other.log'), '2026-01-01 12:00:00 INFO nginx starts\n');
    expect(await diagnosed(...argv)).toMatchObject({
      code: 2,
      out: '',
      err: expect.stringMatching(line) as unknown,
    });
  });
});
