import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import {
  FORMAT,
  isRunning,
  markOf,
  readRecords,
  writeRecord,
  type SessionRecord,
} from './handover.ts';

const sessions = mkdtempSync(join(tmpdir(), 'handover-'));
afterAll(() => rmSync(sessions, { recursive: true }));

const record = (member: string, pid = process.pid): SessionRecord => {
  const site = { lan: markOf(pid), users: markOf(process.pid), root: 1 };
  return { format: FORMAT, member, number: 1, beganAt: 0, room: { site } } as SessionRecord;
};

it('finds clusters by the records next to their disks, and ignores a partial record', () => {
  for (const name of ['a1', 'b2', 'c3', 'd4']) mkdirSync(join(sessions, name));
  writeRecord(join(sessions, 'a1'), JSON.stringify(record('a1')));
  writeRecord(join(sessions, 'b2'), JSON.stringify({ ...record('b2'), format: 0 }));
  writeFileSync(join(sessions, 'c3', 'cluster.json'), '{"member":"c3"');
  expect(readRecords(sessions).map(({ member }) => member)).toEqual(['a1']);
  expect(readRecords(join(sessions, 'nowhere'))).toEqual([]);
});

it('resumes running clusters, but not ones that were powered off or have died', () => {
  expect(isRunning(record('a1'))).toBe(true);
  expect(isRunning({ ...record('a1'), endedAt: 5 })).toBe(false);
  expect(isRunning(record('a1', 2 ** 30))).toBe(false);
});
