import { expect, test, vi } from 'vitest';
import { readFolder } from './machine-files.ts';

const look = vi.hoisted(() => vi.fn<() => Promise<{ status: number }>>());
vi.mock('../../state/cluster.ts', () => ({ host: () => ({ look }) }));

test('a missing folder is empty, but one that can’t be read is unknown', async () => {
  look.mockResolvedValueOnce({ status: 404 }).mockResolvedValueOnce({ status: 0 });
  expect(await readFolder('node1', '/gone')).toEqual([]);
  await expect(readFolder('node1', '/root')).rejects.toThrow("node1 isn't responding");
});
