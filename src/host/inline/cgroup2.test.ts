/** cgroup v2 on a node with Docker 29, compared with a recording of Linux and systemd. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { InlineCluster } from './index.ts';

const cluster = new InlineCluster({ seed: 1, nodes: 1, cpus: 1, engineVersion: '29.7.2' });
const run = (command: string) => cluster.exec('node1', `{ ${command}; } 2>&1`).stdout;
run('docker pull busybox');

// The first command prints the versions of the recorded system.
const steps = readFileSync('e2e/recordings/cgroup2/session.txt', 'utf8')
  .split(/^\$ /m)
  .slice(2)
  .map((step) => step.split(/\n(.*)/s, 2) as [string, string])
  // The recorded runc refuses a tiny quota. Docker 29's rounds it up (e2e/transcripts/held-resources.txt).
  .filter(([command]) => !command.includes('--cpus 0.001'));

const keysOf = (value: unknown): unknown =>
  value && typeof value === 'object'
    ? Object.fromEntries(Object.entries(value).map(([key, each]) => [key, keysOf(each)]))
    : typeof value;

/** Leaves out IDs, measurements, and wording that differs between Docker 26 and 29. */
function comparable(output: string): unknown {
  if (output.startsWith('{'))
    return keysOf({ ...JSON.parse(output), id: '', name: '', os_type: '' });
  return output
    .replace(/[\da-f]{64}/g, 'ID')
    .replace(/^(cgroup\.(procs|threads|stat)|memory\.(numa_)?stat):.*\n/gm, '')
    .replace(/^(cpu\.(pressure|stat):|\w+\.(current|peak):|pids\.max:|oom ).*/gm, (line) =>
      line.replace(/[\d.]+/g, 'N'),
    )
    .replace(/^WARNING: Disabling the OOM killer.*\n/, '')
    .replace(/(?<=invalid argument).*/s, '')
    .replace(/(?<=cgroup rw),nsdelegate.*/, '');
}

test.each(steps)('%s', (command, output) =>
  expect(comparable(run(command))).toEqual(comparable(output)),
);

test.each([
  [2, 1],
  [512, 59],
  [1024, 100],
  [262_144, 10_000],
])('%i CPU shares are a weight of %i', (shares, weight) =>
  expect(run(`docker run --rm -c ${shares} busybox cat /sys/fs/cgroup/cpu.weight`)).toBe(
    `${weight}\n`,
  ),
);

test('limits that are written by hand take effect', { tags: ['slow'] }, () => {
  const enter = 'cd /sys/fs/cgroup; mkdir -p own; echo $$ > own/cgroup.procs';
  expect(run(`${enter}; echo 20M > own/memory.max; tail /dev/zero; echo $?`)).toMatch(/137\n$/);
  run('echo 1 > $(echo /sys/fs/cgroup/system.slice/docker-*.scope)/cgroup.kill');
  expect(run('docker wait box')).toBe('137\n');
});
