import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, test } from 'vitest';
import type { SystemInfo } from '../../api/index.ts';
import type { ControlGroups } from '../cluster/control-groups.ts';
import { NODE_ROOT } from '../cluster/user-namespace.ts';
import { openGuardedProxy } from '../engine/engine-proxy.ts';
import { factsOf, type Inspected } from '../engine/facts-by-api.ts';
import { greet, readAddress } from './address.ts';
import { errorAbout } from './one-swarm.ts';
import { refusalOf } from './permitted.ts';
import { openBench } from './workbench.ts';

describe('a read-only viewer', () => {
  it('may send the queries that the page and the docker client send', () => {
    const asked = [
      'GET /_ping',
      'HEAD /_ping',
      'GET /v1.41/containers/json?all=1',
      'GET /v1.41/containers/web.1/logs?follow=1',
      'HEAD /v1.41/containers/web.1/archive?path=%2Fetc',
      'GET /images/registry.example:5000/a/b:1/json',
      'GET /v1.41/services/web/logs',
      'GET /v1.24/events',
      'POST /v1.41/containers/web.1/wait?condition=next-exit',
    ];
    for (const line of asked) {
      const [method, target] = line.split(' ');
      expect(refusalOf(method!, target!), line).toBeUndefined();
    }
  });

  it('may not change anything, or read credentials that would allow it', () => {
    const refused = [
      'POST /v1.41/containers/create',
      'POST /containers/x/attach?stream=1',
      'POST /containers/x/exec',
      'DELETE /services/web',
      'PUT /containers/x/archive?path=/',
      'POST /auth',
      'GET /swarm',
      'GET /v1.41/swarm/unlockkey',
      'GET /containers/x/attach/ws?stdin=1',
      'GET /containers/x/archive?path=/run/secrets',
      'GET /containers/x/export',
      'GET /grpc',
      // Alternative spellings of blocked URLs, which must be blocked too.
      'GET //swarm',
      'GET /images/x/../../swarm',
      'GET /images/%2e%2e/%2e%2e/swarm/unlockkey%3f/json',
      'GET /swarm%2Funlockkey',
      'GET /v1.41/v1.41/swarm',
      'GET http://d/swarm',
      'GET /%',
    ];
    for (const line of refused) {
      const [method, target] = line.split(' ');
      expect(refusalOf(method!, target!), line).toMatch(/^This swarm is attached read-only/);
    }
  });
});

describe('a filtering proxy', () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-door-'));
  const seen: string[] = [];
  const engine = createServer((asked, answer) => {
    let body = '';
    asked.on('data', (piece: Buffer) => (body += piece.toString()));
    asked.on('end', () => {
      seen.push(`${asked.method} ${asked.url} ${body}`);
      answer.writeHead(200, { 'X-Docker-Container-Path-Stat': 'e30=' }).end('fine');
    });
  });
  afterAll(() => {
    engine.close();
    rmSync(folder, { recursive: true });
  });

  const call = (socketPath: string, method: string, path: string, headers = {}) =>
    new Promise<string>((resolve, reject) => {
      const sent = request(
        { socketPath, method, path, agent: false, headers: { 'content-length': 4, ...headers } },
        (answer) => {
          let text = `${answer.statusCode} ${answer.rawHeaders.find((name) => name.startsWith('X-')) ?? ''} `;
          answer.on('data', (piece: Buffer) => (text += piece.toString()));
          answer.on('end', () => resolve(text));
        },
      );
      sent.on('error', reject);
      sent.end('body');
    });

  it('forwards read-only requests without their body, and nothing else', async () => {
    await new Promise<void>((resolve) => engine.listen(0, '127.0.0.1', resolve));
    const { port } = engine.address() as AddressInfo;
    const path = join(folder, 'look.sock');
    const proxy = await openGuardedProxy(path, () => connect(port, '127.0.0.1'), refusalOf);
    expect(await call(path, 'GET', '/info')).toBe('200 X-Docker-Container-Path-Stat fine');
    expect(await call(path, 'POST', '/build')).toMatch(/^403 .*"POST \/build\\" could change it/);
    const upgrade = { connection: 'Upgrade', upgrade: 'tcp' };
    expect(await call(path, 'POST', '/exec/x/start', upgrade)).toMatch(/^403 /);
    expect(await call(path, 'GET', '/info', upgrade)).toMatch(/^403 /);
    expect(seen).toEqual(['GET /info ']);
    proxy.close();
  });
});

test('unusable hosts are rejected with a suggested fix', async () => {
  const none = {};
  const read = (name: string, environment = none) => readAddress(name, environment);
  expect(() => read('unix://docker.sock')).toThrow(
    'expected an address such as unix:///run/docker.sock',
  );
  expect(() => read('ssh://me@host')).toThrow(/ssh -nNT -L .* me@host/);
  expect(() => read('tcp://a b')).toThrow('expected an address such as tcp://');
  expect(() => read('tcp://h', { DOCKER_CERT_PATH: '/nowhere' })).toThrow(
    'TLS requires ca.pem, cert.pem, key.pem in /nowhere',
  );
  await expect(greet(read('unix:///nowhere/docker.sock'))).rejects.toThrow('no such socket');
});

test('engines must belong to the same swarm', () => {
  const hosts = [{ name: 'a' }, { name: 'b' }];
  const swarm = (id: string, manages: string | undefined, managers: readonly string[]) =>
    ({
      Swarm: {
        LocalNodeState: 'active',
        NodeID: id,
        ...(manages === undefined ? {} : { Cluster: { ID: manages } }),
        RemoteManagers: managers.map((NodeID) => ({ NodeID, Addr: '' })),
      },
    }) as unknown as SystemInfo;
  const judge = (...infos: SystemInfo[]) => errorAbout(hosts, infos);
  expect(judge(swarm('1', 'x', ['1']), swarm('2', undefined, ['1']))).toBeUndefined();
  expect(judge(swarm('1', 'x', ['1']), swarm('2', 'y', ['2']))).toBe(
    'b and a are in different swarms',
  );
  expect(judge(swarm('1', 'x', ['1']), swarm('2', undefined, ['9']))).toContain('different swarms');
  expect(judge(swarm('1', 'x', ['1']), swarm('1', 'x', ['1']))).toContain('listed twice');
  expect(judge(swarm('2', undefined, ['1']))).toContain('Add a manager');
  const alone = { Swarm: { LocalNodeState: 'inactive', NodeID: '' } } as unknown as SystemInfo;
  expect(judge(alone)).toBe('a: this engine is not part of a swarm');
});

test("a container's facts are derived from its engine's responses", () => {
  const container = {
    Id: 'ab12',
    Driver: 'overlay2',
    Mounts: [],
    NetworkSettings: { Networks: {} },
    State: { Pid: 535, Paused: false, OOMKilled: false },
    HostConfig: { NetworkMode: 'host', NanoCpus: 5e8, Memory: 0, PidsLimit: null },
  } as unknown as Inspected;
  const row = '535 500 0 Ss 1348 1-00:00:02 11 12 13 14 15 16 sleep 9'.split(' ');
  const stats = {
    memory_stats: { usage: 4096, limit: 1e9 },
    cpu_stats: { cpu_usage: { total_usage: 5000 }, online_cpus: 2 },
    pids_stats: { current: 1 },
  };
  const facts = factsOf(container, { Processes: [row] }, stats, 7);
  expect(facts.processes).toMatchObject([
    { pid: 535, innerPid: 1, state: 'S', command: 'sleep 9', cpuUs: 86_402_000_000 },
  ]);
  expect(facts.host).toMatchObject({ net: 13, pid: 0, user: 16 });
  expect(facts.cgroup).toMatchObject({ cpuQuotaUs: 50_000, memoryLimit: 0, pidsLimit: 0 });
  const ofBusybox = ['535', '514', 'root', 'S', '12m', '1:02', 'sleep 9'];
  const cached = { ...stats, memory_stats: { usage: 900, stats: { inactive_file: 600 } } };
  const few = factsOf(container, { Processes: [ofBusybox] }, cached, 7);
  expect(few.processes).toMatchObject([
    { pid: 535, uid: 0, command: 'sleep 9', memoryBytes: 12 * 2 ** 20, cpuUs: 62_000_000 },
  ]);
  expect(few.cgroup?.memoryBytes).toBe(300);
  const top = { Processes: [row] };
  const ofDocker29 = factsOf({ ...container, Driver: 'overlayfs' }, top, stats, 7, 'systemd');
  expect(ofDocker29.mounts[0]).toMatchObject({ path: '/', type: 'overlay' });
  expect(ofDocker29.cgroup?.path).toBe('/system.slice/docker-ab12.scope');
});

test('a terminal has the requested size, and a sandbox that can write only to its proxy', async () => {
  let line = '';
  // The sandbox needs root, so another program runs in its place.
  const within: ControlGroups['within'] = (_path, command) => {
    line = command.join(' ');
    return ['true'];
  };
  const bench = { name: 'node1', proxy: '/proxy.sock', greeting: 'Hello' };
  const pty = openBench({ within } as ControlGroups, bench, 120, 30);
  await new Promise((resolve) => pty.onExit(resolve));
  expect([pty.cols, pty.rows]).toEqual([120, 30]);
  expect(line).toContain(`setpriv --reuid ${NODE_ROOT} --regid ${NODE_ROOT} --clear-groups bwrap`);
  expect(line).toMatch(/--unshare-all .*--hostname node1 .*--clearenv .* Hello$/);
  expect(line.match(/--bind \S+ \S+/g)).toEqual(['--bind /proxy.sock /run/docker.sock']);
});
