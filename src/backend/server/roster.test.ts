import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { Access, type Member } from './access.ts';
import { Roster } from './roster.ts';

const HOUR_MS = 3_600_000;
const folder = mkdtempSync(join(tmpdir(), 'roster-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.useRealTimers());

function classOfAda(roster = new Roster()) {
  vi.useFakeTimers({ now: 0 });
  roster.add('7b', ['Ada'], { until: 10 * HOUR_MS, timeMs: HOUR_MS });
  const access = new Access(new Uint8Array(32), roster);
  const headersOf = (member: Member) => ({ cookie: access.cookie(member, false).split(';')[0]! });
  const { id } = roster.pupils[0]!;
  const token = access.tokenOf(roster.pupils[0]!);
  const headers = headersOf(access.join(token)!);
  const opens = () => [access.join(token)?.id, access.member(headers)?.id];
  return { roster, access, id, opens, headersOf };
}

it('expires a link and its cookies on time, and can extend them', () => {
  const { roster, id, opens } = classOfAda();
  expect(opens()).toEqual([id, id]);
  vi.setSystemTime(10 * HOUR_MS);
  expect(opens()).toEqual([undefined, undefined]);
  roster.setTerms([id], { until: 11 * HOUR_MS });
  expect(opens()).toEqual([id, id]);
});

it.each(['renew', 'remove'] as const)('revokes them immediately with %s', (verb) => {
  const { roster, access, id, opens } = classOfAda();
  roster[verb]([id]);
  expect(opens()).toEqual([undefined, undefined]);
  const members = roster.pupils.map((pupil) => access.join(access.tokenOf(pupil))?.id);
  expect(members).toEqual(verb === 'renew' ? [id] : []);
});

it('closes the shared link permanently, and no other link', () => {
  const { roster, access, id, opens, headersOf } = classOfAda();
  const { student, teacher } = access.tokens;
  const [anybody, head] = [student, teacher].map((token) => headersOf(access.join(token)!));
  roster.setOpen(false);
  expect(access.join(access.tokens.student)).toBeUndefined();
  expect([...opens(), access.member(head!)?.role]).toEqual([id, id, 'teacher']);
  roster.setOpen(true);
  expect([access.join(student), access.member(anybody!)]).toEqual([undefined, undefined]);
  expect(access.join(access.tokens.student)?.role).toBe('student');
});

it("tracks each student's time, including across a restart", () => {
  const path = join(folder, 'pupils.json');
  const { roster, id } = classOfAda(new Roster(path));
  roster.add('7b', ['Ada', 'Bob'], { until: HOUR_MS });
  vi.setSystemTime(HOUR_MS / 4);
  roster.spend([id], HOUR_MS / 4);
  const next = new Roster(path);
  expect(next.pupils.map(({ name, usedMs }) => `${name} ${usedMs}`)).toEqual([
    'Ada 900000',
    'Bob 0',
  ]);
  vi.setSystemTime(2 * HOUR_MS);
  expect(next.deadlineOf(id)?.at).toBe(2.75 * HOUR_MS);
  expect(next.deadlineOf(id)?.why).toContain('used all your time');
  expect(next.deadlineOf(next.pupils[1]!.id)?.why).toContain('link has expired');
  writeFileSync(path, '{"pupils":');
  expect(() => new Roster(path)).toThrow('is not a valid class list file');
});
