/** The lifetime of powered-off clusters, on a disk that has room for a given number of clusters. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ManagedCluster } from '../cluster/cluster.ts';
import * as space from '../cluster/disk-share.ts';
import type { Driver } from '../cluster/driver.ts';
import type { SessionRecord } from '../cluster/handover.ts';
import * as bodies from '../cluster/host-body.ts';
import { DAY_MS, readOptions } from '../options.ts';
import type { Role } from './access.ts';
import { Audit } from './audit.ts';
import * as pressure from './cpu-pressure.ts';
import { Roster } from './roster.ts';
import { NO_ROOM, Sessions } from './sessions.ts';

const QUOTA = 1000;
const done = () => Promise.resolve();

/** `daysOff` lists the kept clusters. Every cluster fills its quota. */
function serve(room: number, daysOff: Record<string, number>, ...flags: string[]) {
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'setInterval', 'clearInterval'] });
  const state = mkdtempSync(join(tmpdir(), 'drydock-kept-'));
  onTestFinished(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    rmSync(state, { recursive: true });
  });
  const folder = join(state, 'sessions');
  const onDisk = () => readdirSync(folder).sort();
  vi.spyOn(pressure, 'readCpu').mockReturnValue({ cores: 8, pressure: 0 });
  vi.spyOn(console, 'log').mockReturnValue();
  vi.spyOn(bodies, 'diskBytesIn').mockReturnValue(QUOTA);
  vi.spyOn(space, 'diskSpaceAt').mockImplementation(() => ({
    freeBytes: (room - onDisk().length) * QUOTA,
    sizeBytes: room * QUOTA,
  }));
  const record = { machines: [{ plan: {} }] };
  const parts = { allow: done, end: done, halt: done, nodes: [], fullDisks: [] };
  const cluster = { ...parts, record, diskBytes: QUOTA } as unknown as ManagedCluster;
  vi.spyOn(ManagedCluster, 'create').mockResolvedValue(cluster);
  const resume = vi.spyOn(ManagedCluster, 'resume').mockResolvedValue(cluster);
  const clear = () => new Promise((resolve) => setTimeout(resolve, 100));
  const driver = { clear, halt: done, siteOf: done, memoryBytes: () => 0 } as unknown as Driver;
  const options = readOptions(['--state', state, ...flags]);
  const share = { clusters: options.sessions, bytes: QUOTA, floorBytes: 0 };
  const sessions = new Sessions(
    options,
    driver,
    '',
    new Audit(join(state, 'log')),
    new Roster(),
    share,
  );
  const records = Object.entries(daysOff).map(([member, days], number) => {
    mkdirSync(join(folder, member), { recursive: true });
    const endedAt = Date.now() - days * DAY_MS;
    return { member, number, beganAt: endedAt, endedAt, room: record };
  });
  sessions.resume(records as unknown as SessionRecord[]);
  const ended = vi.fn<(why: string) => void>();
  /** Resolves to 'running', 'waiting', or the reason for a refusal. */
  const arrive = async (member: string, role: Role = 'student') => {
    let result = 'waiting';
    const page = sessions.of(member, { from: '', notice: () => undefined, ended }, role);
    page.cluster(1).then(
      () => (result = existsSync(join(folder, member)) ? 'running' : 'without disks'),
      (error: Error) => (result = error.message),
    );
    await vi.advanceTimersByTimeAsync(1000);
    return result;
  };
  return { sessions, onDisk, arrive, resume, ended };
}

async function skip(days: number): Promise<void> {
  vi.setSystemTime(Date.now() + days * DAY_MS);
  await vi.advanceTimersByTimeAsync(6000);
}

it('keeps a powered-off cluster for four weeks, and says so', async () => {
  const { sessions, onDisk, arrive, ended } = serve(9, { old: 27 });
  await arrive('ann');
  const usedAt = Date.now() - 1000;
  await skip(0.5);
  expect(ended.mock.lastCall![0]).toContain('kept for 28 days, or 8 days if disk space runs short');
  expect(sessions.earlier('ann')).toEqual({ id: 'ann', number: 1, usedAt });
  expect(sessions.list('').kept.map(({ id }) => id)).toEqual(['old', 'ann']);
  await skip(27.9);
  expect(onDisk()).toEqual(['ann']);
  await skip(0.2);
  expect([onDisk(), sessions.earlier('ann')]).toEqual([[], undefined]);
});

it('deletes the oldest clusters that are off for over eight days, and only then refuses new ones', async () => {
  const { sessions, onDisk, arrive } = serve(4, { week: 7.9, nine: 9, twenty: 20, ten: 10 });
  expect(await Promise.all([arrive('a'), arrive('b')])).toEqual(['running', 'running']);
  expect([onDisk(), sessions.list('').isDiskFull]).toEqual([['a', 'b', 'nine', 'week'], false]);
  expect([await arrive('c'), await arrive('d')]).toEqual(['running', NO_ROOM]);
  expect([onDisk(), sessions.list('').isDiskFull]).toEqual([['a', 'b', 'c', 'week'], true]);
  void sessions.end('week', 'The teacher deleted it');
  await skip(0);
  expect(await arrive('d')).toBe('running');
});

it('resumes a cluster, and admits the teacher, on a disk without room', async () => {
  const { onDisk, arrive } = serve(1, { ann: 7, bob: 7, cy: 20 });
  const results = [await arrive('cy'), await arrive('ann'), await arrive('t', 'teacher')];
  expect(results).toEqual(['running', 'running', 'running']);
  expect(onDisk()).toEqual(['ann', 'bob', 'cy', 't']);
});

it('deletes nothing for a class that returns from a break, or while its user is in the queue', async () => {
  const { onDisk, arrive } = serve(3, { ann: 15, bob: 15, cy: 27.99 }, '--sessions', '2');
  const results = await Promise.all(['ann', 'bob', 'cy'].map((member) => arrive(member)));
  expect(results).toEqual(['running', 'running', 'waiting']);
  await skip(0.015);
  expect(onDisk()).toEqual(['ann', 'bob', 'cy']);
});

it('keeps a cluster that fails to resume', async () => {
  const { arrive, resume } = serve(9, { ann: 7 });
  for (let tries = 0; tries < 4; tries++) {
    resume.mockRejectedValueOnce(new Error('no loop device'));
    expect(await arrive('ann')).toBe('no loop device');
  }
  expect([await arrive('ann'), resume.mock.calls.length]).toEqual(['running', 5]);
});

it('starts a new cluster for a user who returns while the old one is being deleted', async () => {
  const { sessions, arrive, resume } = serve(9, { ann: 7 });
  void sessions.end('ann', 'The teacher deleted it');
  expect([await arrive('ann'), resume.mock.calls.length]).toEqual(['running', 0]);
});

it('with --keep, expires clusters then, deletes any for space, and refuses nobody', async () => {
  const { onDisk, arrive } = serve(2, { a: 0.1, b: 0.2, c: 1.1 }, '--keep', '24h');
  await skip(0);
  expect(onDisk()).toEqual(['a', 'b']);
  expect([await arrive('x'), onDisk()]).toEqual(['running', ['a', 'x']]);
  expect([await arrive('y'), await arrive('z')]).toEqual(['running', 'running']);
});
