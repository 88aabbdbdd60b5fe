import type { Translation } from '../../../api/index.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'real.needsLinux': () => '--real 需要 Linux',
  'real.needsJava': () => '--real 需要 Java 11 或更高版本：请把 “java” 加入 PATH，或设置 JAVA_HOME',
  'real.needsCompiler': (p) =>
    `--real 需要 C 编译器和 glibc 的头文件：请安装 gcc 和 libc6-dev，或设置 CC${p.why === '' ? '' : `（${p.why}）`}`,
  'real.noPath': (p) => `--real：${p.path} 不存在`,
  'real.noZooKeeper': (p) =>
    `--real：在 ${p.path || '""'} 中没有找到 ZooKeeper：请传入安装目录，或类路径，如 /usr/share/java/zookeeper.jar`,
};
