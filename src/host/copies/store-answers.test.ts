import { expect, it } from 'vitest';
import { DEFAULT_STORE_API, type StoreApi } from '../../api/index.ts';
import { isAcknowledged, readOutcome, requestWords } from './store-answers.ts';

const sent = (status: number, answer: string) =>
  ({ node: 'node1', method: 'GET', path: '/', sentAt: 0, status, answer }) as const;

it.each<[Partial<StoreApi>, number, string, string]>([
  [{}, 200, 'apple\n', 'apple'],
  [{}, 404, '', 'absent'],
  [{}, 503, 'apple', 'no answer'],
  [{ field: 'data.0.v' }, 200, '{"data":[{"v":"apple"}]}', 'apple'],
  [{ field: '.' }, 200, '"apple"', 'apple'],
  [{ field: 'value' }, 200, '{"error":"timeout"}', 'no answer'],
  [{ field: 'value' }, 200, 'apple', 'no answer'],
  [{ field: 'constructor' }, 200, '{}', 'no answer'],
  [{ field: 'value', absent: 'empty' }, 200, '{"value":null}', 'absent'],
  [{ absent: 'empty' }, 204, '', 'absent'],
  [{ absent: 'empty' }, 404, '', 'no answer'],
  [{ absent: 'Not found' }, 500, 'key not found', 'absent'],
  [{ absent: 'not found' }, 500, 'leader not found', 'no answer'],
  [{ absent: 'null' }, 503, '{"value":null}', 'no answer'],
  [{ notLeader: 'ask another' }, 200, 'Ask another node', 'no answer'],
])('reads with %j the answer %i %j as: %s', (changes, status, answer, expected) => {
  const { isAnswered, value } = readOutcome(
    { ...DEFAULT_STORE_API, ...changes },
    sent(status, answer),
  );
  expect(isAnswered ? (value ?? 'absent') : 'no answer').toBe(expected);
});

it('takes no refusal with status 200 for an acknowledgment', () => {
  const api = { ...DEFAULT_STORE_API, notLeader: 'wrong leader' };
  expect(isAcknowledged(api, sent(200, '{"err":"wrong leader"}'))).toBe(false);
});

it.each([
  ['{value}', 'POST /a/k apple'],
  ['', 'POST /a/k'],
  ['{"{key}": "{value}"}', 'POST /a/k {"k":%20"apple"} application/json'],
  ['k={key}&v=%41{value}', 'POST /a/k k=k&v=%2541apple application/x-www-form-urlencoded'],
  ['{key} -> {value}', 'POST /a/k k%20-%3E%20apple text/plain'],
])('sends the body %j', (body, words) => {
  const template = { method: 'POST', path: '/a/{key}', body };
  expect(requestWords(DEFAULT_STORE_API, template, 'k', 'apple')).toBe(words);
});
