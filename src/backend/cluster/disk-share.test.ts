import { expect, it } from 'vitest';
import { adviceOnDisk, allotments, describeQuota, shareDisk } from './disk-share.ts';

const GIB = 2 ** 30;

it('divides the free space among the allowed clusters and keeps a reserve', () => {
  const share = shareDisk({ freeBytes: 105 * GIB, sizeBytes: 100 * GIB }, 10);
  expect(share).toEqual({ clusters: 10, bytes: 7.5 * GIB, floorBytes: 5 * GIB });
});

it('allows fewer clusters if each would get less than 1 GB, and none if there is no space', () => {
  const share = shareDisk({ freeBytes: 6 * GIB, sizeBytes: 10 * GIB }, 10);
  expect(share.clusters).toBe(4);
  expect(share.bytes).toBeGreaterThanOrEqual(GIB);
  const full = { freeBytes: 1.2 * GIB, sizeBytes: 10 * GIB };
  expect(() => shareDisk(full, 10)).toThrow('1.2 GB is free, 0.5 GB is reserved');
});

it("never gives a cluster's nodes more than its share in total", () => {
  expect(allotments(9, [0, 0, 0])).toEqual([3, 3, 3]);
  // The three existing nodes have used up the quota, so a fourth gets nothing.
  expect(allotments(9, [3, 3, 3, 0])).toEqual([3, 3, 3, 0]);
  const some = allotments(900, [300, 100, 0, 0]);
  expect(some).toEqual([425, 225, 125, 125]);
  expect(some.reduce((sum, each) => sum + each)).toBe(900);
});

it('states the space per node, and advises a quota that leaves each node enough', () => {
  expect(describeQuota(3.2 * GIB, 4 * GIB)).toBe(
    'Each cluster gets 3.2 GB of disk space. That leaves 0.7 GB free per node with 3 nodes (2.3 GB with one), and 0.8 GB for pushed images.',
  );
  expect(describeQuota(12 * GIB, 4 * GIB)).toContain(
    '2.9 GB free per node with 3 nodes (3.9 GB with one)',
  );
  expect(adviceOnDisk(4 * GIB, 6 * GIB).join()).toMatch(/each has 1\.4 GB.*Allow 8\.0 GB/);
  expect(adviceOnDisk(4 * GIB, 8 * GIB)).toEqual([]);
  expect(adviceOnDisk(GIB, GIB)).toHaveLength(2);
});
