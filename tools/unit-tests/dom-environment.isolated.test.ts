/** Tests that work which outlives a component test's file can't fail the run. */
import { expect, test } from 'vitest';
import environment from './dom-environment.ts';

test('a component can still set its state after the file’s last test', async () => {
  const opened = await environment.setup(globalThis, {});
  const { renderHook } = await import('@testing-library/react');
  const { useState } = await import('react');
  const { result, unmount } = renderHook(() => useState(0));
  const [, setCount] = result.current;
  unmount();
  await opened.teardown(globalThis);
  expect(() => setCount(1)).not.toThrow();
});
