import { afterEach, expect, test, vi } from 'vitest';
import { attempt } from './command.ts';

afterEach(() => vi.useRealTimers());

test("a missing program leaves no timer that would delay the process's exit", async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await expect(attempt(['drydock-no-such-program'])).rejects.toThrow('ENOENT');
  expect(vi.getTimerCount()).toBe(0);
});
