import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ManagedCluster } from '../cluster/cluster.ts';
import type { Driver } from '../cluster/driver.ts';
import type { SessionRecord } from '../cluster/handover.ts';
import { LoopbackNetwork } from '../../testing/real/loopback-network.ts';
import type { Gateway } from '../online/gateway.ts';
import { readOptions } from '../options.ts';
import type { Role } from './access.ts';
import { Audit } from './audit.ts';
import * as pressure from './cpu-pressure.ts';
import { metricsOf } from './metrics.ts';
import { Roster } from './roster.ts';
import { Sessions } from './sessions.ts';

const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000);
const done = () => Promise.resolve();
const names = (count: number) => Array.from({ length: count }, (_, i) => `s${i}`);
const records = (count: number) =>
  names(count).map(
    (member) =>
      ({
        member,
        number: 1,
        beganAt: Date.now(),
        room: { machines: [] },
      }) as unknown as SessionRecord,
  );

/** A server on two overloaded cores, whose clusters take a second to start. */
function serve(limit = 31, gateway?: Gateway) {
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'setInterval', 'clearInterval'] });
  const state = mkdtempSync(join(tmpdir(), 'drydock-sessions-'));
  onTestFinished(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    rmSync(state, { recursive: true });
  });
  const cpu = { cores: 2, pressure: 0.9 };
  vi.spyOn(pressure, 'readCpu').mockReturnValue(cpu);
  const cluster = { allow: done, end: done } as unknown as ManagedCluster;
  const start = vi.fn(
    () => new Promise<ManagedCluster>((resolve) => setTimeout(resolve, 1000, cluster)),
  );
  vi.spyOn(ManagedCluster, 'create').mockImplementation(start);
  vi.spyOn(ManagedCluster, 'resume').mockImplementation(start);
  const options = { ...readOptions([]), state, sessions: limit };
  const driver = { clear: done, runs: () => true, memoryBytes: () => 0 } as unknown as Driver;
  const roster = new Roster();
  const audit = new Audit(join(state, 'log'));
  const sessions = new Sessions(options, driver, '', audit, roster, undefined, gateway);
  const arrive = (member: string, role: Role = 'student') => {
    const notice = vi.fn<(text: string) => void>();
    const page = sessions.of(member, { from: '', notice, ended: () => undefined }, role);
    page.cluster(3).catch(() => undefined);
    return { ...page, notice: () => notice.mock.lastCall?.[0] };
  };
  const crowd = (count: number) => names(count).map((name) => arrive(name));
  return { sessions, options, roster, cpu, start, arrive, crowd };
}

it('starts a class two at a time, and queues those for whom there is no CPU time', async () => {
  const { sessions, options, crowd, arrive } = serve();
  const pages = crowd(30);
  await pass(0);
  expect(sessions.open.size).toBe(2);
  const secondTab = arrive('s8');
  await pass(60);
  expect([sessions.open.size, sessions.waiting]).toEqual([8, 22]);
  expect(secondTab.notice()).toContain('you are next');
  expect(pages[29]!.notice()).toContain('The server is busy (21 ahead of you)');
  expect(metricsOf(sessions, options)).toMatch(/--driver swarm.*\ndrydock_cpu_overloaded 1\n/s);
  pages[9]!.leave();
  await sessions.end('s0', '');
  await pass(1);
  expect([pages[8]!.notice(), secondTab.notice()]).toEqual(['', '']);
  expect(pages[29]!.notice()).toContain('20 ahead of you');
  await pass(35);
  expect(pages[29]!.notice()).toContain('19 ahead of you');
});

it('keeps a place in the queue during a reload, but not for long', async () => {
  const { sessions, crowd, arrive } = serve(1);
  const pages = crowd(4);
  await pass(5);
  pages[1]!.leave();
  await pass(10);
  const reloaded = arrive('s1');
  await pass(0);
  expect(reloaded.notice()).toContain('you are next');
  await sessions.end('s0', '');
  expect([...sessions.open.keys()]).toEqual(['s1']);
  pages[2]!.leave();
  await pass(60);
  const late = arrive('s2');
  await pass(0);
  expect(late.notice()).toContain('1 ahead of you');
  // A free cluster doesn't wait for a page that may never return.
  pages[3]!.leave();
  await sessions.end('s1', '');
  expect([...sessions.open.keys()]).toEqual(['s2']);
});

it('admits more students once work has left the pressure low', async () => {
  const { sessions, cpu, crowd } = serve();
  const pages = crowd(14);
  cpu.pressure = 0.2;
  await pass(600);
  expect([sessions.open.size, sessions.cpu?.isOverloaded]).toEqual([11, true]);
  for (let minute = 0; minute < 3; minute++) {
    for (const page of pages) page.touch('type "ls"');
    await pass(60);
  }
  expect([sessions.open.size, sessions.cpu?.isOverloaded]).toEqual([14, false]);
});

it("gives a closed page's share away, but not during a reload", async () => {
  const { sessions, crowd } = serve();
  const pages = crowd(9);
  await pass(60);
  pages[0]!.leave();
  await pass(10);
  expect(sessions.waiting).toBe(1);
  await pass(30);
  expect(sessions.waiting).toBe(0);
});

it('lets a teacher pass the queue, but not --sessions', async () => {
  const { sessions, crowd, arrive } = serve(9);
  crowd(10);
  await pass(60);
  const first = arrive('t1', 'teacher');
  const second = arrive('t2', 'teacher');
  await pass(1);
  expect([sessions.open.size, first.notice()]).toEqual([9, '']);
  expect(second.notice()).toContain('All clusters are in use');
});

it('moves on after starts that fail or hang', async () => {
  const { start, crowd } = serve();
  const hang = () => new Promise<never>(() => undefined);
  start.mockRejectedValueOnce(new Error('no disk'));
  start.mockImplementationOnce(hang).mockImplementationOnce(hang);
  crowd(4);
  await pass(130);
  expect(start).toHaveBeenCalledTimes(4);
});

it('takes over all running clusters, two at a time', async () => {
  const { sessions, start } = serve();
  sessions.resume(records(12));
  await pass(0);
  expect(start).toHaveBeenCalledTimes(2);
  await pass(6);
  expect(start).toHaveBeenCalledTimes(12);
});

it('wakes kept clusters through the queue', async () => {
  const { sessions, start, crowd } = serve();
  const kept = records(5).map((record) => ({ ...record, endedAt: Date.now() }));
  sessions.resume(kept);
  crowd(5);
  await pass(0);
  expect([start.mock.calls.length, sessions.waiting]).toEqual([2, 3]);
});

it('gives the web to teachers and personal links, also after a restart, and images to the others', async () => {
  const network = new LoopbackNetwork();
  network.names.set('a.test', ['198.51.100.7']);
  const { sessions, options, roster, arrive } = serve(31, network.start('--online web').gateway);
  roster.add('7b', ['Ann'], { until: Date.now() + 60_000 });
  sessions.resume(records(1).map((record) => ({ ...record, isTeachers: true })));
  const members = ['teacher', roster.pupils[0]!.id, 'anonymous'];
  for (const member of members) arrive(member, member === 'teacher' ? 'teacher' : 'student');
  await pass(5);
  const levels = ['s0', ...members].map((member) => sessions.levelOf(member, false));
  expect(levels).toEqual(['web', 'web', 'web', 'images']);
  const uplinks = vi.mocked(ManagedCluster).create.mock.calls.map((call) => call[3]!);
  const answers = await Promise.all(uplinks.map((uplink) => uplink.addressOf('a.test')));
  expect(answers.map(Boolean)).toEqual([true, true, false]);
  expect(metricsOf(sessions, options)).toContain('\ndrydock_refused_names{name="a.test"} 1\n');
});
