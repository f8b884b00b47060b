import { describe, expect, it, test } from 'vitest';
import { publishedPorts, type Node, type NodeScreen, type SystemInfo } from '../api/index.ts';
import { toJson } from '../lib/base/index.ts';
import { DEFAULT_LINK, type LinkSettings } from '../sim/loop/index.ts';
import { containerFacts } from './engine/container-facts.ts';
import { membersOf, readGossipLine } from './engine/gossip-log.ts';
import { readRaftLine, type RaftState } from './engine/raft-log.ts';
import { NO_ANSWERS, screenOf } from './engine/screen.ts';
import { readOptions } from './options.ts';
import { isAlive, markOf } from './cluster/handover.ts';
import {
  hierarchiesOf,
  limitSettings,
  paceSettings,
  weightSetting,
} from './cluster/control-groups.ts';
import { filterRules, shapingLines } from './cluster/links.ts';
import { Access, isOwnOrigin } from './server/access.ts';
import { readMessage } from './server/messages.ts';

const line = (message: string) =>
  `time="2026-12-17T06:01:12.5Z" level=info msg="${message}" module=raft node.id=x`;

describe("an engine's log", () => {
  const read = (...messages: string[]) =>
    messages.reduce<RaftState | undefined>(
      (state, text) => readRaftLine(state, line(text)),
      undefined,
    );

  it('reports an election', () => {
    const first = [
      'newRaft 655c [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]',
      '655c became follower at term 1',
      '655c became candidate at term 2',
    ];
    expect(read(...first)).toEqual({
      raftId: '655c',
      role: 'candidate',
      term: 2,
      votedFor: '655c',
      leader: '',
    });
    expect(read(...first, '655c became leader at term 2')).toMatchObject({
      role: 'leader',
      leader: '655c',
    });
  });

  it('reports a vote for another node, and a lost leader', () => {
    const voted = [
      '655c became follower at term 3',
      '655c [logterm: 2, index: 9, vote: 0] cast MsgVote for 77aa [logterm: 2, index: 9] at term 3',
      'raft.node: 655c elected leader 77aa at term 3',
    ];
    expect(read(...voted)).toMatchObject({ votedFor: '77aa', leader: '77aa', term: 3 });
    expect(read(...voted, 'raft.node: 655c lost leader 77aa at term 3')?.leader).toBe('');
  });

  it('has other lines that change nothing', () => {
    const state = read('655c became follower at term 3');
    expect(readRaftLine(state, line('655c received MsgVoteResp from 77aa'))).toBe(state);
    expect(readRaftLine(state, 'no line of a log')).toBe(state);
  });
});

test("an engine's log shows which peers it suspects, declares dead and finds again", () => {
  const at = (second: number, message: string) =>
    `time="2026-12-17T06:01:${second}Z" level=info msg="${message}"`;
  const lines = [
    at(10, 'New memberlist node - Node:node1 will use memberlist nodeID:2eaa with config:&{}'),
    at(11, 'Node 2eaa/192.168.0.11, joined gossip cluster'),
    at(12, 'Node a508/192.168.0.12, joined gossip cluster'),
    at(20, 'memberlist: Suspect a508 has failed, no acks received'),
    at(24, 'Node a508/192.168.0.12, left gossip cluster'),
    at(24, 'Node a508 change state NodeActive --> NodeFailed'),
    at(50, 'Node a508/192.168.0.12, joined gossip cluster'),
  ];
  const after = (count: number, second: number) => {
    const state = lines.slice(0, count).reduce(readGossipLine, new Map());
    const members = membersOf(state, Date.parse(`2026-12-17T06:01:${second}Z`));
    return members.map((member) => member.state);
  };
  expect(after(3, 13)).toEqual(['alive', 'alive']);
  expect(after(4, 21)).toEqual(['alive', 'suspect']);
  expect(after(4, 50)).toEqual(['alive', 'alive']);
  expect(after(6, 25)).toEqual(['alive', 'dead']);
  expect(after(7, 51)).toEqual(['alive', 'alive']);
});

test("a real node's screen state has the same fields as a simulated one", () => {
  const info = { Swarm: { NodeID: 'n1', ControlAvailable: true } } as unknown as SystemInfo;
  const nodes = [
    {
      ID: 'n1',
      Description: { Hostname: 'node1' },
      ManagerStatus: { Leader: true, Reachability: 'reachable', Addr: '192.168.0.11:2377' },
    },
    { ID: 'n2', Description: { Hostname: 'node2' } },
  ] as unknown as Node[];
  const none = { services: [], tasks: [], networks: [], secrets: [], configs: [] };
  const known = {
    name: 'node1',
    address: '192.168.0.11',
    power: 'on' as const,
    answers: { ...NO_ANSWERS, info, cluster: { nodes, ...none } },
    raft: undefined,
    raftIds: new Map([['n1', '655c']]),
  };
  const { raft, cluster } = screenOf(known);
  expect(raft).toMatchObject({ role: 'leader', leader: '655c' });
  expect(raft?.members.map(({ name }) => name)).toEqual(['node1']);
  expect(cluster?.nodes).toBe(nodes);
  expect(screenOf({ ...known, power: 'off' })).toMatchObject({ info: undefined, raft: undefined });
});

test("a container's facts come from the kernel", () => {
  const spaces = 'mnt:[41]\nnet:[42]\npid:[43]\npid:[43]\nuser:[40]';
  const status =
    'Name:\tnc\nState:\tS (sleeping)\nPid:\t575\nPPid:\t535\nUid:\t0\t0\nNSpid:\t575\t7';
  const stat = `575 (a b) S 535 ${'0 '.repeat(9)}2 1 0 0`;
  const link = { ifindex: 5, ifname: 'eth0', link_index: 6, flags: ['UP'], addr_info: [] };
  const peer = {
    ifindex: 6,
    ifname: 'veth1',
    link_index: 5,
    master: 'docker0',
    flags: [],
    addr_info: [],
  };
  const bridge = {
    ifindex: 3,
    ifname: 'docker0',
    flags: [],
    addr_info: [{ local: '172.17.0.1', prefixlen: 16 }],
  };
  const pieces = [
    `host\n${spaces}`,
    'memory\nMemTotal: 1000 kB',
    'cpus\n2',
    'usage\n4096',
    'limit\n9223372036854771712',
    'pids\n2',
    'pids-limit\nmax',
    'cpu\n3000',
    'quota\n50000',
    'period\n100000',
    `process\n${status}\n${spaces}`,
    `stat\n${stat}`,
    'command\nnc -ll ',
    'mounts\n12 11 0:5 / /proc rw,nosuid shared:1 - proc proc rw\n13 11 0:6 / /sys ro - sysfs sysfs rw',
    `inside\n${JSON.stringify([link])}`,
    `outside\n${JSON.stringify([peer, bridge])}`,
  ];
  const facts = containerFacts(pieces.map((piece) => `\n@${piece}\n`).join(''), 'ab12', 535, 9);
  expect(facts.processes).toMatchObject([
    { pid: 575, ppid: 535, innerPid: 7, state: 'S', command: 'nc -ll', cpuUs: 30_000 },
  ]);
  expect(facts.cgroup).toMatchObject({
    memoryLimit: 0,
    pidsLimit: 0,
    cpuUs: 3,
    cpuQuotaUs: 50_000,
  });
  expect(facts.mounts.map(({ path, readOnly }) => [path, readOnly])).toEqual([
    ['/proc', false],
    ['/sys', true],
  ]);
  expect(facts.interfaces).toMatchObject([
    { name: 'eth0', hostEnd: 'veth1', bridge: 'docker0', bridgeAddress: '172.17.0.1/16' },
  ]);
  expect(containerFacts('', 'ab12', 0, 9).cgroup).toBeUndefined();
});

describe('cgroups', () => {
  it('are found in both v1 and v2', () => {
    const both = [
      'cgroup /sys/fs/cgroup/cpu,cpuacct cgroup rw,nosuid,cpu,cpuacct 0 0',
      'cgroup /sys/fs/cgroup/systemd cgroup rw,xattr,release_agent=/x,name=systemd 0 0',
      'cgroup2 /sys/fs/cgroup/unified cgroup2 rw 0 0',
    ];
    expect(hierarchiesOf(both.join('\n')).map(({ controllers }) => controllers)).toEqual([
      ['cpu', 'cpuacct'],
      ['systemd'],
    ]);
    expect(hierarchiesOf('cgroup2 /sys/fs/cgroup cgroup2 rw 0 0')).toMatchObject([{ version: 2 }]);
    const vpn = 'net_cls /run/vpn cgroup rw,net_cls 0 0\ncgroup2 /sys/fs/cgroup cgroup2 rw 0 0';
    expect(hierarchiesOf(vpn)).toMatchObject([{ version: 2 }]);
  });

  it('get their limits through the settings of their version', () => {
    const limits = { memoryBytes: 1024, pids: 7, cpus: 1.5 };
    const two = limitSettings({ path: '', version: 2, controllers: [] }, limits);
    expect(Object.fromEntries(two)).toMatchObject({
      'memory.max': '1024',
      'pids.max': '7',
      'cpu.max': '150000 100000',
    });
    expect(limitSettings({ path: '', version: 1, controllers: ['pids'] }, limits)).toEqual([
      ['pids.max', '7'],
    ]);
  });

  it('leave the backend at least half of a core', () => {
    expect(weightSetting(1, 2)).toEqual(['cpu.shares', '2048']);
    expect(weightSetting(2, 2)).toEqual(['cpu.weight', '200']);
    expect(weightSetting(2, 128)).toEqual(['cpu.weight', '800']);
  });
});

test('disk throttling applies to the whole node in cgroup v2, and to its engine in v1', () => {
  const pace = { bytesPerSecond: 4096, writesPerSecond: 0 };
  expect(paceSettings({ path: '', version: 2, controllers: [] }, '7:3', pace)).toEqual([
    ['io.max', '7:3 rbps=4096 wbps=4096 wiops=max'],
  ]);
  const one = paceSettings({ path: '', version: 1, controllers: ['blkio'] }, '7:3', pace);
  expect(one).toContainEqual(['box/blkio.throttle.read_bps_device', '7:3 4096']);
});

describe('broken links', () => {
  const link = (from: number, to: number, change: Partial<LinkSettings>) => {
    return { from, to, settings: { ...DEFAULT_LINK, ...change } };
  };

  it('become packet filter rules: a cut for each direction, and random loss', () => {
    const rules = filterRules([
      link(1, 3, { cut: true }),
      link(3, 1, { lossPermille: 200 }),
      link(1, 2, { delayUs: 9000 }),
    ]);
    expect(rules).toContain('iifname "port1" oifname "port3" ether type != arp drop');
    expect(rules).toContain('iifname "port3" oifname "port1" numgen random mod 1000 < 200 drop');
    expect(rules).not.toContain('port2');
  });

  it("are delayed at the receiver's port, for that sender only", () => {
    const slow = link(1, 3, { delayUs: 100_000, jitterUs: 0 });
    const lines = shapingLines([slow], [2, 3], (number) => `10.0.0.${number}`).split('\n');
    expect(lines.filter((line) => line.includes('port2'))).toEqual([
      'qdisc replace dev port2 root handle 2: pfifo limit 10000',
    ]);
    expect(lines).toContain('qdisc add dev port3 parent 1:2 netem limit 10000 delay 100000us 0us');
    expect(lines.some((line) => line.endsWith('match ip src 10.0.0.1/32 flowid 1:2'))).toBe(true);
  });
});

test('only valid page messages are accepted', () => {
  const typed = { kind: 'terminal-data', node: 'node1', terminal: 't1', data: 'ls\r' };
  expect(readMessage(toJson({ batch: [typed] }))).toEqual({ batch: [typed] });
  const request = { method: 'GET', path: '/_ping', headers: {}, body: new Uint8Array([1]) };
  const call = { kind: 'api-request', node: 'node1', call: 'a1', request };
  expect(readMessage(toJson({ batch: [call] }))).toEqual({ batch: [call] });
  for (const bad of ['', '{', '[]', '{"batch":[{"kind":"x"}]}', '{"call":"1"}', 'null']) {
    expect(readMessage(bad), bad).toBeUndefined();
  }
});

describe('options', () => {
  it('accept units', () => {
    const options = readOptions(['--memory', '512m', '--idle', '90s', '--port', '0']);
    expect(options).toMatchObject({ memory: 2 ** 29, idle: 90_000, port: 0, listen: '127.0.0.1' });
  });
  it.each([
    [['--memory', 'much'], '--memory: expected a value such as 512m or 2g'],
    [['--nodes-max', '8'], '--nodes-max'],
    [['--public', 'drydock.example'], '--public: expected a URL such as https://drydock.example'],
    [['--public', 'https://drydock.example/a'], '--public: expected a URL such as'],
    [['--nosuch'], "Unknown option '--nosuch'"],
    [['--cert', '/etc/hosts'], '--cert and --key must be used together'],
    [['--cert', '/etc/hosts', '--key', '/no/key'], '--key: no such file or folder: /no/key'],
  ])('%j is rejected with a message', (args, words) => {
    expect(() => readOptions(args)).toThrow(words);
  });
});

describe('access', () => {
  const access = new Access(new Uint8Array(32));
  it("is granted by a link, then by a cookie that can't be forged", () => {
    const member = access.join(access.tokens.student)!;
    expect(member.role).toBe('student');
    const cookie = access.cookie(member, false).split(';')[0]!;
    expect(access.member({ cookie: `other=1; ${cookie}` })).toEqual(member);
    expect(access.member({ cookie: cookie.replace('student', 'teacher') })).toBeUndefined();
    expect(access.join('')).toBeUndefined();
    expect(new Access(new Uint8Array(32).fill(1)).member({ cookie })).toBeUndefined();
  });
  it('is limited to pages from this server', () => {
    const host = 'localhost:4180';
    expect(isOwnOrigin({ host, origin: 'http://localhost:4180' })).toBe(true);
    for (const origin of [undefined, 'null', 'http://evil.example', 'http://localhost:4181']) {
      expect(isOwnOrigin({ host, ...(origin === undefined ? {} : { origin }) })).toBe(false);
    }
  });
});

describe('a published port', () => {
  it('belongs to the node or to the routing mesh', () => {
    const info = { Swarm: { LocalNodeState: 'active' } };
    const Ports = [
      { Type: 'tcp', PrivatePort: 80, PublicPort: 8080 },
      { Type: 'udp', PrivatePort: 53, PublicPort: 53 },
      { Type: 'tcp', PrivatePort: 443 },
    ];
    const mesh = [{ PublishedPort: 30_000 }, { PublishedPort: 9000, PublishMode: 'host' }];
    const cluster = { services: [{ Endpoint: { Ports: mesh } }, { Endpoint: {} }] };
    const screens = [
      { name: 'node1', info, containers: [], cluster },
      { name: 'node2', info, containers: [{ Ports }] },
      { name: 'node3', containers: [] },
    ] as unknown as NodeScreen[];
    const found = ['node1', 'node2', 'node3', 'node4'].map((name) => publishedPorts(screens, name));
    expect(found).toEqual([[30_000], [8080, 30_000], [], []]);
  });
});

test('a process is recognized again, but not another one that reuses its PID', () => {
  const own = markOf(process.pid);
  expect(isAlive(own)).toBe(true);
  expect(isAlive({ ...own, since: `${own.since}1` })).toBe(false);
  expect(isAlive(markOf(2 ** 30))).toBe(false);
});
