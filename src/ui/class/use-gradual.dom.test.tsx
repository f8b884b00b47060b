import { act, renderHook, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useGradual } from './use-gradual.ts';

test('a long table starts with one step of rows, and grows until it has them all', async () => {
  const { result } = renderHook(() => useGradual(25, () => 10));
  expect(result.current).toBe(10);
  await waitFor(() => expect(result.current).toBe(30));
});

test('a printed table has all rows at once', () => {
  const { result } = renderHook(() => useGradual(300, () => 10));
  act(() => void dispatchEvent(new Event('beforeprint')));
  expect(result.current).toBe(Infinity);
});
