import { afterEach, expect, test, vi } from 'vitest';
import { moodleApi, type MoodleServer } from '../../../testing/class/moodle-mock.ts';
import { findApi, LmsSession, RETRY_MS, type LmsTerms } from './session.ts';

const STATUS = 'cmi.core.lesson_status';
const SCORE = 'cmi.core.score.raw';
const EXIT = 'cmi.core.exit';

afterEach(() => void vi.restoreAllMocks());

function lmsWith(stored: Record<string, string> = {}, terms: Partial<LmsTerms> = {}) {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const lms: MoodleServer = { stored, state: 'up', finishes: 0 };
  const api = moodleApi(lms);
  const isReachable = vi.fn(() => Promise.resolve(lms.state !== 'dropping'));
  const session = LmsSession.start(api, { id: 'abc', ...terms }, isReachable)!;
  return { lms, stored, api, session, now, isReachable };
}

test('steps from two browsers add up, and an undone step still counts', async () => {
  const { stored, api, session } = lmsWith({ 'cmi.suspend_data': 'abc:100' });
  const commit = vi.spyOn(api, 'LMSCommit');
  await session.report([false, true, false]);
  await session.report([false, false, false]);
  expect(stored).toMatchObject({ 'cmi.suspend_data': 'abc:110:', [SCORE]: '66' });
  expect(commit).toHaveBeenCalledOnce();
});

test('the progress of a replaced package is ignored, and no score of 0 is reported', async () => {
  const { stored, session } = lmsWith({ 'cmi.suspend_data': 'other:11' });
  await session.report([false, false]);
  expect(stored[STATUS]).toBe('incomplete');
  expect(stored).not.toHaveProperty([SCORE]);
});

test('the status "passed" from a mastery score is kept', () => {
  const { lms, session } = lmsWith({ 'cmi.suspend_data': 'abc:10', [STATUS]: 'passed' });
  session.leave();
  session.leave();
  expect(lms).toMatchObject({ finishes: 1, stored: { [STATUS]: 'passed', [EXIT]: 'suspend' } });
});

const FAILURES = ['refusing', 'dropping'] as const;

test.each(FAILURES)('a score arrives after the LMS was %s', async (state) => {
  const { lms, stored, session, now } = lmsWith();
  await session.report([true, false]);
  lms.state = state;
  await session.report([true, true]);
  now.mockReturnValue(RETRY_MS);
  await session.report([true, true]);
  lms.state = 'up';
  await session.report([true, true]);
  expect([session.delivery, stored[SCORE]]).toEqual(['failed', '50']);
  now.mockReturnValue(RETRY_MS + 3_600_000);
  await session.report([true, true]);
  expect(stored).toMatchObject({
    [SCORE]: '100',
    [STATUS]: 'completed',
    'cmi.core.score.min': '0',
    'cmi.core.score.max': '100',
    'cmi.core.session_time': '0001:00:15',
  });
  expect(session.delivery).toBe('sent');
  expect(lmsWith(stored).session).toMatchObject({ delivery: 'confirmed', passed: 2 });
});

test.each(['a pause', 'Finish', 'the next launch'])(
  'a score that was lost unnoticed arrives after %s',
  async (repair) => {
    const { lms, stored, session, now, isReachable } = lmsWith();
    isReachable.mockResolvedValue(true);
    lms.state = 'dropping';
    await session.report([true]);
    lms.state = 'up';
    expect([session.delivery, stored]).toEqual(['sent', {}]);
    now.mockReturnValue(RETRY_MS);
    if (repair === 'Finish') await session.finish();
    else await (repair === 'a pause' ? session : lmsWith(stored).session).report([true]);
    expect(stored).toMatchObject({ [SCORE]: '100', [STATUS]: 'completed' });
  },
);

test.each(FAILURES)('Finish keeps the session open while the LMS is %s', async (state) => {
  const { lms, session } = lmsWith();
  lms.state = state;
  await session.report([true]);
  await session.finish();
  expect(session).toMatchObject({ isFinished: false, hasReachedLms: false });
  lms.state = 'up';
  await session.finish();
  expect(lms).toMatchObject({ finishes: 1, stored: { [SCORE]: '100', [EXIT]: '' } });
});

test.each([
  [50, '', 'incomplete', 'passed'],
  [51, '', 'incomplete', 'failed'],
  [80, '40', 'incomplete', 'passed'],
  [undefined, '', 'incomplete', 'incomplete'],
])(
  'half of the steps, with passing scores %s and "%s"',
  async (passingScore, own, before, after) => {
    const { stored, session } = lmsWith(
      { 'cmi.student_data.mastery_score': own },
      { passingScore },
    );
    await session.report([true, false]);
    expect(stored[STATUS]).toBe(before);
    await session.finish();
    expect(stored[STATUS]).toBe(after);
  },
);

test('a student who leaves with a passing score can come back for more', async () => {
  const { stored, session } = lmsWith({}, { passingScore: 50 });
  await session.report([true, false]);
  session.leave();
  const next = lmsWith(stored, { passingScore: 50 }).session;
  expect([stored[SCORE], next.hasCredit, next.attempt]).toEqual(['50', true, session.attempt]);
  await next.report([true, true]);
  expect(stored).toMatchObject({ [SCORE]: '100', [STATUS]: 'passed' });
  expect(lmsWith(stored).session.hasCredit).toBe(false);
});

test('an attempt keeps its identity, and a preview has none', async () => {
  const { stored, session } = lmsWith();
  await session.report([true]);
  expect(lmsWith(stored).session.attempt).toBe(session.attempt);
  expect(lmsWith().session.attempt).not.toBe(session.attempt);
  expect(lmsWith({ 'cmi.core.credit': 'no-credit' }).session.attempt).toBe('');
});

test('an assignment of only open questions reports completion, and never a score of 0', async () => {
  const { stored, session } = lmsWith({}, { passingScore: 50 });
  await session.report([]);
  await session.finish();
  expect(stored[STATUS]).toBe('completed');
  expect(Object.keys(stored).join()).not.toContain('score');
});

test('an exam reports only completion', async () => {
  const { stored, session } = lmsWith({}, { exam: 'student', passingScore: 50 });
  await session.report([true, true]);
  expect(stored[STATUS]).toBe('incomplete');
  await session.finish();
  await lmsWith(stored, { exam: 'student' }).session.report([true, true]);
  expect(stored).toMatchObject({
    [STATUS]: 'completed',
    'cmi.suspend_data': `abc::${session.attempt}`,
  });
  expect(Object.keys(stored).join()).not.toContain('score');
});

test('the API is found above the opener, past a window of another origin', () => {
  const top = (fields: PropertyDescriptorMap) =>
    Object.defineProperties(
      {
        get parent() {
          return this;
        },
        opener: null,
      },
      fields,
    ) as unknown as Window;
  const { api } = lmsWith();
  const refuse = () => {
    throw new Error('SecurityError');
  };
  const opener = { parent: top({ API: { value: api } }) };
  const foreign = top({ API: { get: refuse }, opener: { value: opener } });
  expect(findApi({ parent: foreign } as Window)).toBe(api);
  expect(findApi(top({}))).toBeUndefined();
});
