import { expect, it } from 'vitest';
import { adviceOn } from './host-limits.ts';

const GIB = 2 ** 30;
const roomy = {
  keys: 200,
  watchers: 8192,
  connections: 262_144,
  loopDevices: Infinity,
  processes: 4_194_304,
  threads: 250_000,
  memoryBytes: 32 * GIB,
  cores: 6,
};
const students = { clusters: 30, machines: 3 };

it("gives no advice if the host's limits are high enough", () => {
  expect(adviceOn(roomy, students)).toEqual([]);
});

it('lists each limit that a class would hit, with the command that raises it', () => {
  const small = { keys: 100, watchers: 128, processes: 4096, threads: 9000, memoryBytes: 4 * GIB };
  const told = adviceOn({ ...roomy, ...small, connections: 16_384, loopDevices: 64 }, students);
  expect(told.map((line) => /sysctl.*|loop\.max.*|--sessions.*/.exec(line)?.[0])).toEqual([
    'sysctl -w kernel.keys.maxkeys=200',
    'sysctl -w fs.inotify.max_user_instances=784',
    'sysctl -w net.netfilter.nf_conntrack_max=45000',
    'sysctl -w kernel.pid_max=15500',
    'sysctl -w kernel.threads-max=15500',
    'loop.max_loop=0',
    '--sessions 13',
  ]);
});

it('compares the cores with the class, if the nodes run on this host', () => {
  const withTeacher = { clusters: 31, machines: 3 };
  const small = { ...roomy, cores: 2 };
  expect(adviceOn(small, withTeacher)).toEqual([
    expect.stringMatching(/^31 clusters need about 6 CPU cores, but this host has 2\..* 10$/),
  ]);
  expect(adviceOn(roomy, withTeacher)).toEqual([]);
  expect(adviceOn(small, { ...withTeacher, clusters: 10 })).toEqual([]);
  expect(adviceOn(small, { ...withTeacher, isRemote: true })).toEqual([]);
});
