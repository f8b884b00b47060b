import { afterEach, expect, test, vi } from 'vitest';
import { findApi, LmsSession, RETRY_MS, type ScormApi } from './session';

afterEach(() => void vi.restoreAllMocks());

function lmsWith(values: Record<string, string> = {}) {
  const lms = { values, commits: 0, finishes: 0, isUp: true };
  const api: ScormApi = {
    LMSInitialize: () => 'true',
    LMSGetValue: (name) => values[name] ?? '',
    LMSSetValue: (name, value) => ((values[name] = value), 'true'),
    LMSCommit: () => (lms.commits++, String(lms.isUp)),
    LMSFinish: () => (lms.finishes++, 'true'),
  };
  return { lms, api, session: LmsSession.start(api, 'abc')! };
}

test('steps from two browsers add up, and an undone step still counts', () => {
  const { lms, session } = lmsWith({ 'cmi.suspend_data': 'abc:100' });
  session.report([false, true, false]);
  session.report([false, false, false]);
  expect(lms.values).toMatchObject({ 'cmi.suspend_data': 'abc:110', 'cmi.core.score.raw': '66' });
  expect(lms.commits).toBe(1);
});

test('the progress of a replaced package is ignored, and no score of 0 is reported', () => {
  const { lms, session } = lmsWith({ 'cmi.suspend_data': 'other:11' });
  session.report([false, false]);
  expect(lms.values['cmi.core.lesson_status']).toBe('incomplete');
  expect(lms.values).not.toHaveProperty(['cmi.core.score.raw']);
});

test('the status "passed" from a mastery score is kept', () => {
  const stored = { 'cmi.suspend_data': 'abc:10', 'cmi.core.lesson_status': 'passed' };
  const { lms, session } = lmsWith(stored);
  session.finish();
  session.finish();
  expect(lms).toMatchObject({ finishes: 1, values: { 'cmi.core.lesson_status': 'passed' } });
});

test('a failed commit is retried after a pause', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const { lms, session } = lmsWith();
  lms.isUp = false;
  session.report([true]);
  lms.isUp = true;
  session.report([true]);
  expect([session.isSaved, lms.commits]).toEqual([false, 1]);
  now.mockReturnValue(RETRY_MS + 3_600_000);
  session.report([true]);
  expect([session.isSaved, lms.values['cmi.core.session_time']]).toEqual([true, '0001:00:15']);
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
