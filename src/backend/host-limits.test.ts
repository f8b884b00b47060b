import { expect, it } from 'vitest';
import { adviceOn } from './host-limits';

const GIB = 2 ** 30;
const roomy = {
  keys: 200,
  watchers: 8192,
  connections: 262_144,
  loopDevices: Infinity,
  processes: 4_194_304,
  threads: 250_000,
  memoryBytes: 32 * GIB,
};
const students = { clusters: 30, machines: 3 };

it("gives no advice if the host's limits are high enough", () => {
  expect(adviceOn(roomy, students)).toEqual([]);
});

it('lists each limit that a class would hit, with the command that raises it', () => {
  const small = { keys: 100, watchers: 128, processes: 4096, threads: 9000, memoryBytes: 4 * GIB };
  const told = adviceOn({ ...small, connections: 16_384, loopDevices: 64 }, students);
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
