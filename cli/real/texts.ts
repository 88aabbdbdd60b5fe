/** What is missing for real servers. */
import { messagesOf } from '../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'real.needsLinux': () => '--real needs Linux',
  'real.needsJava': () => '--real needs Java 11 or later: put "java" on the PATH, or set JAVA_HOME',
  'real.needsCompiler': (p: { why: string }) =>
    `--real needs a C compiler with the headers of glibc: install gcc and libc6-dev, or set CC${p.why === '' ? '' : ` (${p.why})`}`,
  'real.noPath': (p: { path: string }) => `--real: ${p.path} does not exist`,
  'real.noZooKeeper': (p: { path: string }) =>
    `--real: no ZooKeeper was found in ${p.path || '""'}: pass the folder of an installation, or a class path such as /usr/share/java/zookeeper.jar`,
};

export const realMessage = messagesOf(english, chinese);
