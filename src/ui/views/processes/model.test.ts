import { expect, test } from 'vitest';
import type { ContainerXray, NamespaceIds } from '../../../api/index.ts';
import { boundariesOf, gaugesOf, withSample } from './model.ts';

const host = { mnt: 1, pid: 2, net: 3, uts: 4, ipc: 5, user: 6, cgroup: 7 };

function xrayOf(namespaces: Partial<NamespaceIds>, usage = {}, at = 0): ContainerXray {
  const process = { pid: 40, ppid: 9, innerPid: 1, uid: 0, state: 'S', command: 'sleep' };
  const limits = { memoryLimit: 0, cpuQuotaUs: 0, cpuPeriodUs: 100_000, pidsLimit: 0 };
  const idle = { path: '', memoryBytes: 0, cpuUs: 0, pids: 1, frozen: false, oomKills: 0 };
  return {
    host,
    at,
    hostCpus: 2,
    hostMemoryBytes: 2 ** 30,
    mounts: [],
    interfaces: [],
    processes: [{ ...process, memoryBytes: 0, cpuUs: 0, namespaces: { ...host, ...namespaces } }],
    cgroup: { ...limits, ...idle, ...usage },
  };
}

test('a namespace is private, shared with the host or another container, or unknown', () => {
  const containers = [
    { Id: 'aa', Names: ['/web'], HostConfig: { NetworkMode: 'bridge' } },
    { Id: 'bb', Names: ['/sidecar'], HostConfig: { NetworkMode: 'container:aa' } },
  ];
  const xray = xrayOf({ pid: 12, net: 13, uts: 0, ipc: 0, cgroup: 0, mnt: 0 });
  const seenBy = (i: number) => {
    const { Id, HostConfig } = containers[i]!;
    const record = { Id, HostConfig, Name: '', Config: { Image: '', Hostname: '' } };
    const all = boundariesOf(xray, record, { node: 'node1', address: '', containers });
    return all.map(({ name, sharing, sharedWith }) => `${name} ${sharing} ${sharedWith}`.trim());
  };
  expect(seenBy(0)).toEqual(['pid own', 'net container sidecar', 'user host node1']);
  expect(seenBy(1)).toEqual(['pid own', 'net container web', 'user host node1']);
});

test('CPU usage is unknown after one reading, and after a rewind', () => {
  const samples = withSample([], xrayOf({}, {}, 500));
  expect(gaugesOf(xrayOf({}), samples)[1]!.value).toBeUndefined();
  expect(withSample(samples, xrayOf({}, {}, 100))).toHaveLength(1);
});

test('gauges report out-of-memory kills, throttling and the PID limit', () => {
  const xray = xrayOf({}, { oomKills: 2, cpuQuotaUs: 50_000, cpuUs: 500_000, pidsLimit: 1 }, 1e6);
  const samples = withSample(withSample([], xrayOf({})), xray);
  expect(gaugesOf(xray, samples).map(({ alert }) => alert?.text)).toEqual([
    '2 out-of-memory kills',
    'Throttled at its limit',
    'At its limit: fork fails',
  ]);
});
