/** Twenty JUnit tests with the fixture and with Curator's `TestingServer`: processor time of Java and of all that it starts. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { atMost, type Row, row } from '../row.ts';
import { scaled } from '../scale.ts';
import { program } from '../workloads/servers.ts';

const ROUNDS = scaled(5);
const TESTS = scaled(20, 2);
const JARS =
  `curator-client curator-framework curator-test zookeeper zookeeper-jute guava slf4j-api slf4j-nop metrics-core
  snappy-java netty-handler netty-transport opentest4j apiguardian-api picocli junit-jupiter-api junit-jupiter-engine
  junit-platform-commons junit-platform-console junit-platform-engine junit-platform-launcher junit-platform-reporting`
    .split(/\s+/)
    .map((name) => `/usr/share/java/${name}.jar`);

export function fixture(): readonly Row[] {
  if (!JARS.every((jar) => existsSync(jar)))
    return [row('not installed (packages libcurator-framework-java, libcurator-test-java, junit5)', '', [0])];
  const folder = mkdtempSync(join(tmpdir(), 'zablab-fixture-'));
  try {
    const classes = [folder, ...JARS].join(':');
    const root = join(program, '../../..');
    const tests = join(folder, 'TwentyTests.java');
    const source = readFileSync(join(root, 'bench/workloads/TwentyTests.java'), 'utf8');
    writeFileSync(tests, source.replaceAll('@RepeatedTest(20)', `@RepeatedTest(${TESTS})`));
    execFileSync('javac', ['-cp', classes, '-d', folder, join(root, 'fixtures/junit/Zablab.java'), tests]);
    const rounds = Array.from({ length: ROUNDS }, () => ({
      ours: secondsOf('WithZablab', classes),
      theirs: secondsOf('WithTestingServer', classes),
    }));
    return [
      row(
        'with the fixture, three servers',
        's',
        rounds.map(({ ours }) => ours),
      ),
      row(
        'with TestingServer, one server',
        's',
        rounds.map(({ theirs }) => theirs),
      ),
      row(
        'against TestingServer',
        '×',
        rounds.map(({ ours, theirs }) => ours / theirs),
        atMost(1),
      ),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function secondsOf(tests: string, classes: string): number {
  const before = secondsOfChildren();
  execFileSync('java', ['-cp', classes, 'org.junit.platform.console.ConsoleLauncher', '-c', tests], {
    env: { ...process.env, ZABLAB: program, ZOOKEEPER: undefined },
    stdio: 'pipe',
  });
  return secondsOfChildren() - before;
}

/** Of the children that have ended, and of theirs. Linux counts hundredths. */
function secondsOfChildren(): number {
  const [user, system] = (readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1) ?? '')
    .split(' ')
    .slice(13);
  return (Number(user) + Number(system)) / 100;
}
