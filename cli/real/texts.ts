/** What is missing for real servers. */
import { messagesOf } from '../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'real.needsLinux': () => '--real needs Linux',
  'real.needsJava': () => '--real needs Java 11 or later: put "java" on the PATH, or set JAVA_HOME',
  'real.needsCompiler': (p: { why: string }) =>
    `--real needs a C compiler with the headers of glibc: install gcc and libc6-dev, or set CC${p.why === '' ? '' : ` (${p.why})`}`,
  'real.noPath': (p: { path: string }) => `--real: ${p.path} does not exist`,
  'real.noZooKeeper': (p: { path: string; isArchive: boolean; isSource: boolean }) =>
    `--real: no ZooKeeper was found in ${p.path || '""'}: ${p.isArchive ? 'unpack it, and pass its folder' : p.isSource ? 'build it with "mvn package -DskipTests", and pass the unpacked archive from zookeeper-assembly/target' : 'pass the folder of an installation, or a class path such as /usr/share/java/zookeeper.jar'}`,
  'real.notLoaded': (p: { folder: string }) =>
    `--real: Java cannot load a library from ${p.folder}: set TMPDIR to a folder that is not mounted noexec, and use a compiler for the same platform as Java`,
  'real.javaFails': (p: { why: string }) =>
    `--real: Java does not start (${p.why}): check --java, or set JAVA_HOME`,
  'real.ownClock': (p: { javaVersion: string }) =>
    `--real cannot stop the clocks of Java ${p.javaVersion}: set JAVA_HOME to an OpenJDK with HotSpot, built for glibc`,
};

export const realMessage = messagesOf(english, chinese);
