import { connect, createServer, type AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { bothEnds } from '../cluster/command.ts';
import { DockerHost } from './docker-host.ts';
import { Caller, offerPort } from './lines.ts';
import { errorAbout } from './prepare.ts';

const HOST = {
  Name: 'far',
  OSType: 'linux',
  SecurityOptions: ['name=seccomp,profile=default'],
  Architecture: { x64: 'x86_64', arm64: 'aarch64' }[process.arch as string] ?? process.arch,
  Swarm: { ControlAvailable: false },
};

test("a Docker host that can't run nodes is rejected with the reason", () => {
  expect(errorAbout(HOST, false)).toBeUndefined();
  expect(errorAbout({ ...HOST, OSType: 'windows' }, false)).toContain('require Linux');
  expect(errorAbout({ ...HOST, Architecture: 's390x' }, false)).toContain('is s390x');
  const rootless = { ...HOST, SecurityOptions: ['name=seccomp', 'name=rootless'] };
  expect(errorAbout(rootless, false)).toContain('(name=rootless)');
  expect(errorAbout(HOST, true)).toContain('not a swarm manager');
});

test('the docker client gets only its own settings', () => {
  const host = new DockerHost({ DOCKER_HOST: 'tcp://far:2376', DOCKER_CONTEXT: '', SECRET: 'x' });
  expect(host.inside('node1', ['id'], true)).toEqual([
    'env',
    'DOCKER_HOST=tcp://far:2376',
    'docker',
    'exec',
    '-it',
    'node1',
    'id',
  ]);
});

test('one program multiplexes many connections in both directions', async () => {
  const script = fileURLToPath(new URL('ports/lines.mjs', import.meta.url));
  const host = new DockerHost({});
  host.dial = (_, [, , ...words]) => bothEnds([process.execPath, script, ...words]);
  const echo = (line: Duplex) => void line.pipe(line);
  const isWhole = async (line: Duplex, seed: number) => {
    const sent = Buffer.from(Array.from({ length: 300_000 }, (_, i) => (i * seed) >> 3));
    line.end(sent);
    return sent.equals(await buffer(line));
  };
  const seeds = Array.from({ length: 10 }, (_, i) => i + 1);
  const server = createServer({ allowHalfOpen: true }, echo);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;

  const caller = new Caller(host, '');
  const called = seeds.map((seed) => isWhole(caller.dial('127.0.0.1', String(port)), seed));
  expect(await Promise.all(called)).toEqual(seeds.map(() => true));
  caller.close();
  await new Promise((resolve) => server.close(resolve));

  // Closing the server freed its port, so reuse that port for the listener.
  const listener = await offerPort(host, '', port);
  listener.on('connection', echo);
  const dial = () => connect({ port, host: '127.0.0.1', allowHalfOpen: true });
  const answered = seeds.map((seed) => isWhole(dial(), seed));
  expect(await Promise.all(answered)).toEqual(seeds.map(() => true));
  listener.close();
});
