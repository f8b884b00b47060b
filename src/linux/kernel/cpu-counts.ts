/** The CPUs that a program sees. Each of the C library's ways to ask has its own source, as on Linux. */
import * as sys from './sys.ts';
import { SysError, type Sys } from './syscalls.ts';

function* read(path: string): Sys<string> {
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError ? '' : text;
}

/** `sched_getaffinity`: the numbers of the CPUs that the process may run on, which a cpuset narrows. */
export function* allowedCpus(): Sys<number[]> {
  const list = /^Cpus_allowed_list:\s*(\S+)/m.exec(yield* read('/proc/self/status'))?.[1] ?? '0';
  return list.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
}

/** The number of the node's CPUs, whatever the cgroup allows. */
export function* installedCpus(): Sys<number> {
  return (yield* read('/proc/cpuinfo')).match(/^processor/gm)?.length ?? 1;
}

/** `sysconf(_SC_NPROCESSORS_ONLN)`. glibc counts the node's CPUs, and Alpine's musl the allowed ones. */
export function* onlineCpus(): Sys<number> {
  const isMusl = yield* sys.exists('/lib/ld-musl-x86_64.so.1');
  return isMusl ? (yield* allowedCpus()).length : yield* installedCpus();
}
