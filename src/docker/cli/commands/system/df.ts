/** `docker system df` (docker/cli: cli/command/formatter/disk_usage.go). */
import {
  type ContainerSummary,
  type ImageSummary,
  compareVersions,
} from '../../../../api/index.ts';
import { DISK_USAGE_IMAGE_SIZE, API } from '../../../../api/versions/index.ts';
import { type GoObject, NO_FIELD, humanSize } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { get } from '../../client.ts';
import { goRows, renderOne, renderRows, type Columns } from '../../format/formatter.ts';
import { listFormat, templateOf } from '../../format/list-format.ts';
import { nowSeconds, out } from '../../invocation.ts';
import { inRelease } from '../../release.ts';
import { containerColumns } from '../container/format.ts';
import { imageColumns, imageRows, type ImageRow } from '../image/format.ts';
import { volumeColumns, type VolumeRow } from '../volume/ls.ts';
import { cacheColumns, type CacheRow } from './cache-rows.ts';

/** One kind of object, as the engine sums it up since API 1.52. */
interface Totals<Item = unknown> {
  readonly TotalCount?: number;
  readonly ActiveCount?: number;
  readonly TotalSize?: number;
  readonly Reclaimable?: number;
  readonly Items?: Item[];
}
interface DiskUsage {
  readonly ImageUsage?: Totals<ImageSummary>;
  readonly ContainerUsage?: Totals<ContainerSummary>;
  readonly VolumeUsage?: Totals<VolumeRow>;
  readonly BuildCacheUsage?: Totals<CacheRow>;
  readonly LayersSize: number;
  readonly Images: ImageSummary[] | null;
  readonly Containers: ContainerSummary[] | null;
  readonly Volumes: VolumeRow[] | null;
  readonly BuildCache: CacheRow[] | null;
}
interface UsageRow {
  readonly type: string;
  readonly total: number;
  readonly active: number;
  readonly size: number;
  readonly reclaimable: number;
  /** Whether to also show the reclaimable space as a percentage of the total size. */
  readonly percent: boolean;
}

const columns: Columns<UsageRow> = {
  type: '*formatter.diskUsageImagesContext',
  columns: {
    Type: ['TYPE', (row) => row.type],
    TotalCount: ['TOTAL', (row) => String(row.total)],
    Active: ['ACTIVE', (row) => String(row.active)],
    Size: ['SIZE', (row) => humanSize(row.size)],
    Reclaimable: [
      'RECLAIMABLE',
      (row) => {
        const text = humanSize(row.reclaimable);
        if (!row.percent || row.size <= 0) return text;
        return `${text} (${Math.trunc((row.reclaimable * 100) / row.size)}%)`;
      },
    ],
  },
};
const TABLE = 'table {{.Type}}\t{{.TotalCount}}\t{{.Active}}\t{{.Size}}\t{{.Reclaimable}}';

const RAW =
  'type: {{.Type}}\ntotal: {{.TotalCount}}\nactive: {{.Active}}\nsize: {{.Size}}\n' +
  'reclaimable: {{.Reclaimable}}\n';

function* fetchUsage(isVerbose: boolean): Sys<DiskUsage> {
  const needsItems = isVerbose && compareVersions(inRelease(API).version, '1.52') >= 0;
  const usage = yield* get<DiskUsage>('/system/df', { query: needsItems ? { verbose: 1 } : {} });
  return {
    ...usage,
    Images: usage.ImageUsage?.Items ?? usage.Images,
    Containers: usage.ContainerUsage?.Items ?? usage.Containers,
    Volumes: usage.VolumeUsage?.Items ?? usage.Volumes,
    BuildCache: usage.BuildCacheUsage?.Items ?? usage.BuildCache,
  };
}

/** Takes the engine's totals if it sent them, and otherwise adds up its lists. */
function summary(usage: DiskUsage): UsageRow[] {
  const totals = [usage.ImageUsage, usage.ContainerUsage, usage.VolumeUsage, usage.BuildCacheUsage];
  return addedUp(usage).map((row, at) => {
    if (!totals[at]) return row;
    const { TotalCount = 0, ActiveCount = 0, TotalSize = 0, Reclaimable = 0 } = totals[at];
    return {
      ...row,
      total: TotalCount,
      active: ActiveCount,
      size: TotalSize,
      reclaimable: Reclaimable,
    };
  });
}

function addedUp(usage: DiskUsage): UsageRow[] {
  const images = usage.Images ?? [];
  const containers = usage.Containers ?? [];
  const volumes = usage.Volumes ?? [];
  const cache = usage.BuildCache ?? [];
  const used = images
    .filter((image) => image.Containers !== 0 && image.Size !== -1 && image.SharedSize !== -1)
    .reduce((sum, image) => sum + image.Size - image.SharedSize, 0);
  const isActive = (item: ContainerSummary) =>
    ['running', 'paused', 'restarting'].some((state) => item.State.includes(state));
  const writable = (list: readonly ContainerSummary[]) =>
    list.reduce((sum, item) => sum + (item.SizeRw ?? 0), 0);
  const sizeOf = (list: readonly VolumeRow[]) =>
    list.reduce((sum, item) => sum + Math.max(0, item.UsageData?.Size ?? 0), 0);
  const unused = volumes.filter((item) => (item.UsageData?.RefCount ?? 0) === 0);
  const cacheSize = cache.reduce((sum, item) => sum + (item.Shared ? 0 : item.Size), 0);
  const cacheUsed = cache.reduce(
    (sum, item) => sum + (item.InUse && !item.Shared ? item.Size : 0),
    0,
  );
  return [
    {
      type: 'Images',
      total: images.length,
      active: images.filter((image) => image.Containers > 0).length,
      size: usage.LayersSize ?? 0,
      reclaimable: Math.max(0, (usage.LayersSize ?? 0) - used),
      percent: true,
    },
    {
      type: 'Containers',
      total: containers.length,
      active: containers.filter(isActive).length,
      size: writable(containers),
      reclaimable: writable(containers.filter((item) => !isActive(item))),
      percent: true,
    },
    {
      type: 'Local Volumes',
      total: volumes.length,
      active: volumes.filter((item) => (item.UsageData?.RefCount ?? 0) > 0).length,
      size: sizeOf(volumes),
      reclaimable: sizeOf(unused),
      percent: true,
    },
    {
      type: 'Build Cache',
      total: cache.length,
      active: cache.filter((item) => item.InUse).length,
      size: cacheSize,
      reclaimable: cacheSize - cacheUsed,
      percent: false,
    },
  ];
}

export const systemDf: Command = {
  kind: 'command',
  name: 'df',
  usage: '[OPTIONS]',
  summary: 'Show docker disk usage',
  flags: [
    { name: 'format', type: 'string', help: 'Pretty-print images using a Go template' },
    { name: 'verbose', short: 'v', type: 'bool', help: 'Show detailed information on space usage' },
  ],
  args: noArgs,
  *run(c) {
    const { flags } = c;
    const format = flags.text('format');
    const usage = yield* fetchUsage(flags.bool('verbose'));
    if (!flags.bool('verbose')) {
      yield* out(
        renderRows(columns, summary(usage), yield* listFormat(c, { table: TABLE, raw: RAW })),
      );
      return;
    }
    if (format === '' || format === 'table') yield* verbose(usage);
    else yield* out(renderOne(new Everything(usage, yield* nowSeconds()), templateOf(format)));
  },
};

/** One row per image, labeled with the image's first name. */
function onePerImage({ Images: images }: DiskUsage, trunc: boolean, now: number): ImageRow[] {
  return (images ?? []).map((image) => {
    const RepoTags = (image.RepoTags ?? []).slice(0, 1);
    return imageRows([{ ...image, RepoTags, RepoDigests: [] }], trunc, false, now)[0]!;
  });
}

/**
 * Template data for `docker system df --verbose --format`: all resource lists in one object
 * (`diskUsageContext`).
 */
class Everything implements GoObject {
  readonly isGoObject = true;
  readonly goType = '*formatter.diskUsageContext';
  readonly escapesHtml = true;
  private readonly lists: Readonly<Record<string, readonly GoObject[]>>;

  constructor(usage: DiskUsage, now: number) {
    const containers = (usage.Containers ?? []).map((container) => ({
      container: { ...container, SizeRootFs: 0 },
      trunc: false,
      now,
    }));
    const images = onePerImage(usage, false, now).map((row) => ({ ...row, digest: '' }));
    const cache = (usage.BuildCache ?? []).map((row) => ({ row, now }));
    this.lists = {
      Images: goRows(imageColumns, images),
      Containers: goRows(containerColumns, containers),
      Volumes: goRows(volumeColumns, usage.Volumes ?? []),
      BuildCache: goRows(cacheColumns, cache),
    };
  }
  get(name: string): unknown {
    return Object.hasOwn(this.lists, name) ? this.lists[name] : NO_FIELD;
  }
  toJson(): unknown {
    return this.lists;
  }
  values(): readonly unknown[] {
    return Object.values(this.lists);
  }
}

function* verbose(usage: DiskUsage): Sys<void> {
  const now = yield* nowSeconds();
  const images = renderRows(
    imageColumns,
    onePerImage(usage, true, now),
    'table {{.Repository}}\t{{.Tag}}\t{{.ID}}\t{{.CreatedSince}}' +
      `\t{{.${inRelease(DISK_USAGE_IMAGE_SIZE)}}}\t{{.SharedSize}}\t{{.UniqueSize}}\t{{.Containers}}`,
  );
  const containers = renderRows(
    containerColumns,
    (usage.Containers ?? []).map((container) => ({
      // This table's size column excludes the size of the container's image.
      container: { ...container, SizeRootFs: 0 },
      trunc: true,
      now,
    })),
    'table {{.ID}}\t{{.Image}}\t{{.Command}}\t{{.LocalVolumes}}\t{{.Size}}' +
      '\t{{.RunningFor}}\t{{.Status}}\t{{.Names}}',
  );
  const volumes = renderRows(
    volumeColumns,
    usage.Volumes ?? [],
    'table {{.Name}}\t{{.Links}}\t{{.Size}}',
  );
  const cache = summary(usage)[3]!;
  const caches = renderRows(
    cacheColumns,
    (usage.BuildCache ?? []).map((row) => ({ row, now })),
    'table {{.ID}}\t{{.CacheType}}\t{{.Size}}\t{{.CreatedSince}}\t{{.LastUsedSince}}' +
      '\t{{.UsageCount}}\t{{.Shared}}',
  );
  yield* out(
    `Images space usage:\n\n${images}\nContainers space usage:\n\n${containers}\n` +
      `Local Volumes space usage:\n\n${volumes}\nBuild cache usage: ${humanSize(cache.size)}\n\n` +
      caches,
  );
}
