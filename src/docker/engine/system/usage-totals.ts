/** `GET /system/df` since Docker 29, which adds up the totals in the daemon (moby `daemon/disk_usage.go`). */
import { queryBool, type ApiCall } from '../../../api/index.ts';
import { withHealth } from '../containers/versions.ts';
import type { EngineDisk } from '../core.ts';
import type { DiskUsage } from './info.ts';

type Fields = Record<string, unknown>;

interface Item {
  readonly isActive: boolean;
  readonly size: number;
  /** The part of the size that removing the item wouldn't free. */
  readonly shared?: number;
}

const sum = (sizes: readonly number[]) => sizes.reduce((a, b) => a + Math.max(0, b), 0);

/** Go omits the fields that are zero. */
function totals(
  items: readonly Item[],
  shown: unknown,
  total = sum(items.map(({ size }) => size)),
): Fields {
  const unused = items.filter(({ isActive }) => !isActive);
  const fields = {
    ActiveCount: items.length - unused.length,
    Items: items.length > 0 && shown,
    Reclaimable: sum(unused.map(({ size, shared = 0 }) => size - shared)),
    TotalCount: items.length,
    TotalSize: total,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value));
}

/** `asked` is the response of Docker 28, in which the lists that the client didn't ask for are null. */
export function withTotals(
  call: ApiCall,
  disk: EngineDisk,
  usage: DiskUsage,
  asked: Readonly<Fields>,
): Fields {
  const lists = {
    LayersSize: asked['LayersSize'] || undefined,
    Images: asked['Images'] ?? undefined,
    Containers: asked['Containers']
      ? usage.Containers.map((summary) => withHealth(disk, summary))
      : undefined,
    Volumes: asked['Volumes'] ?? undefined,
    BuildCache: asked['BuildCache'] ?? undefined,
  };
  if (!call.speaks('1.52')) return lists;
  const images = usage.Images.map(({ Containers, Size, SharedSize }) => ({
    isActive: Containers > 0,
    size: Size,
    shared: SharedSize,
  }));
  const containers = usage.Containers.map(({ State, SizeRw = 0 }) => ({
    isActive: ['running', 'paused', 'restarting'].includes(State),
    size: SizeRw,
  }));
  const volumes = usage.Volumes.map(({ UsageData }) => ({
    isActive: UsageData.RefCount > 0,
    size: UsageData.Size,
  }));
  const records = usage.BuildCache.map(({ InUse, Shared, Size }) => ({
    isActive: InUse,
    size: Size,
    shared: Shared ? Size : 0,
  }));
  return {
    ...(!queryBool(call, 'verbose') && lists),
    ImageUsage: lists.Images && totals(images, lists.Images, usage.LayersSize),
    ContainerUsage: lists.Containers && totals(containers, lists.Containers),
    VolumeUsage: lists.Volumes && totals(volumes, lists.Volumes),
    BuildCacheUsage: lists.BuildCache && totals(records, lists.BuildCache),
  };
}
