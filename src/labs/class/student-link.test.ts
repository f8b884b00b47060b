/** Tests that a student's progress reaches the server after a time offline. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Status } from './protocol.ts';
import type { OpenSocket } from './steady-socket.ts';
import { StudentLink } from './student-link.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const status = (assignment: string, hasHandUp = false): Status => ({
  assignment,
  hasHandUp,
  cells: [],
  nodes: [],
});
const WELCOME = { type: 'welcome', token: 'secret', seen: 0 };

function offlineLink() {
  const sent: unknown[] = [];
  const socket = {
    readyState: 1,
    send: (text: string) => sent.push(JSON.parse(text)),
    close: vi.fn(),
    onopen: vi.fn(),
    onmessage: vi.fn(),
  };
  const link = new StudentLink(
    () => socket as unknown as ReturnType<OpenSocket>,
    { type: 'join', code: 'code', name: 'Ada' },
    { received: vi.fn(), closed: vi.fn() },
  );
  /** Delivers a message from the server, and returns what the student has sent a second later. */
  const answer = (message: object) => {
    socket.onmessage({ data: JSON.stringify(message) });
    vi.advanceTimersByTime(1000);
    return sent.splice(0);
  };
  return { link, socket, answer };
}

test('the latest status of each assignment is sent, one at a time', () => {
  const { link, socket, answer } = offlineLink();
  for (const each of [status('a'), status('a', true), status('b')]) link.report(each);
  socket.onopen();
  expect(answer(WELCOME)).toMatchObject([
    { type: 'join' },
    { number: 2, status: status('a', true) },
  ]);
  expect(answer({ type: 'saved', number: 2 })).toMatchObject([{ number: 3, status: status('b') }]);
  expect(link.isSaved).toBe(false);
  expect(answer({ type: 'saved', number: 3 })).toEqual([]);
  expect(link.isSaved).toBe(true);
});

test('an unconfirmed status is resent on a new connection', () => {
  const { link, socket, answer } = offlineLink();
  link.report(status('a'));
  socket.onopen();
  answer(WELCOME);
  vi.advanceTimersByTime(11_000);
  expect(socket.close).toHaveBeenCalledOnce();
  socket.onopen();
  expect(answer(WELCOME)).toMatchObject([
    { type: 'resume', token: 'secret' },
    { status: status('a') },
  ]);
});
