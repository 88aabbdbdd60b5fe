import type { Translation } from '../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'real.needsLinux': () => '--real 需要 Linux',
  'real.needsJava': () => '--real 需要 Java 11 或更高版本：请把 “java” 加入 PATH，或设置 JAVA_HOME',
  'real.needsCompiler': (p) =>
    `--real 需要 C 编译器和 glibc 的头文件：请安装 gcc 和 libc6-dev，或设置 CC${p.why === '' ? '' : `（${p.why}）`}`,
  'real.noPath': (p) => `--real：${p.path} 不存在`,
  'real.noZooKeeper': (p) =>
    `--real：在 ${p.path || '""'} 中没有找到 ZooKeeper：${p.isArchive ? '请先解压，再传入其目录' : p.isSource ? '请先用 “mvn package -DskipTests” 构建，再传入 zookeeper-assembly/target 中解压后的发行包' : '请传入安装目录，或类路径，如 /usr/share/java/zookeeper.jar'}`,
  'real.notLoaded': (p) =>
    `--real：Java 无法从 ${p.folder} 加载库：请把 TMPDIR 设为没有以 noexec 挂载的文件夹，并使用与 Java 同一平台的编译器`,
  'real.javaFails': (p) => `--real：Java 无法启动（${p.why}）：请检查 --java，或设置 JAVA_HOME`,
  'real.ownClock': (p) =>
    `--real 无法停止 Java ${p.javaVersion} 的时钟：请把 JAVA_HOME 设为基于 glibc、使用 HotSpot 的 OpenJDK`,
};
