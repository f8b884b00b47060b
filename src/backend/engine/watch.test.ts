import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { CHECK_LABEL } from '../../api/index.ts';
import { EngineWatch } from './watch.ts';

const MESSAGES = [
  'Starting up',
  '77aa became leader at term 47',
  'Starting up',
  '77aa became follower at term 47',
  '77aa became follower at term 48',
];

test('a crashed leader returns as a follower, without its old election', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-watch-'));
  const log = join(folder, 'dockerd.log');
  writeFileSync(log, MESSAGES.map((text) => `level=info msg="${text}" module=raft\n`).join(''));
  const roles = new Set<string>();
  const watch: EngineWatch = new EngineWatch(
    {
      plan: { name: 'node2', address: '' },
      power: 'on',
      socket: join(folder, 'none.sock'),
      inside: (command) => command.map((word) => word.replaceAll('/var/log/dockerd.log', log)),
    },
    () => watch.raft && roles.add(watch.raft.role),
  );
  onTestFinished(() => {
    watch.stop();
    rmSync(folder, { recursive: true });
  });
  watch.start();
  await vi.waitUntil(() => watch.raft?.term === 48, 20_000);
  expect([...roles]).toEqual(['follower']);
});

test("a booting node shows neither its containers from before, nor later those of a lab's check", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-watch-'));
  const socket = join(folder, 'api.sock');
  const answers: Record<string, unknown> = {
    '/info': { Swarm: { NodeID: '' } },
    '/containers/json?all=1': [
      { Id: 'web', Labels: {} },
      { Id: 'check', Labels: { [CHECK_LABEL]: '1' } },
    ],
  };
  const engine = createServer(({ url }, answer) =>
    url === '/events' ? answer.flushHeaders() : answer.end(JSON.stringify(answers[url!] ?? [])),
  );
  await new Promise<void>((resolve) => engine.listen(socket, resolve));
  onTestFinished(() => {
    engine.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const plan = { name: 'node1', address: '' };
  const watch = new EngineWatch({ plan, power: 'on', socket }, () => undefined);
  const shown = () => watch.screen(new Map()).containers.map(({ Id }) => Id);
  watch.start();
  await vi.waitUntil(() => shown().length > 0, 20_000);
  expect(shown()).toEqual(['web']);
  watch.stop();
  expect(shown()).toEqual([]);
});

test("a task's container is marked as soon as it turns unhealthy, and stays so after a clean exit", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-watch-'));
  const socket = join(folder, 'api.sock');
  const task = { Id: 'a1', Status: 'Up', Labels: { 'com.docker.swarm.task.id': 't' } };
  const containers = [task, { ...task, Id: 'b2' }, { ...task, Id: 'c3', Labels: {} }];
  const answers: Record<string, unknown> = {
    '/info': { Swarm: { NodeID: '' } },
    '/containers/json?all=1': containers,
  };
  let events: ServerResponse | undefined;
  const engine = createServer(({ url }, answer) =>
    url === '/events' ? (events = answer) : answer.end(JSON.stringify(answers[url!] ?? [])),
  );
  await new Promise<void>((resolve) => engine.listen(socket, resolve));
  const watch = new EngineWatch(
    { plan: { name: 'node1', address: '' }, power: 'on', socket },
    () => undefined,
  );
  onTestFinished(() => {
    watch.stop();
    engine.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const shown = () => watch.screen(new Map()).containers;
  watch.start();
  await vi.waitUntil(() => events && shown().length > 0, 20_000);
  for (const ID of ['a1', 'c3'])
    events!.write(`${JSON.stringify({ Action: 'health_status: unhealthy', Actor: { ID } })}\n`);
  task.Status = 'Exited (0)';
  await vi.waitUntil(() => shown()[0]!.Status !== 'Up', 20_000);
  expect(shown().map(({ endedAs }) => endedAs)).toEqual(['unhealthy', undefined, undefined]);
});
