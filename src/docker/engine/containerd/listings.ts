/** The tables of `ctr`. The real program talks to containerd; here it asks a route that dockerd doesn't have. */
import {
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ApiCall,
} from '../../../api/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import type { EngineDisk } from '../core.ts';
import { descriptorOf } from '../images/descriptors.ts';
import { chainsOf, packedBytes } from '../images/store.ts';
import { longName } from './list.ts';

type Row = readonly string[];

function byteCount(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB'];
  let value = bytes;
  for (; value >= 1024 && units.length > 1; units.shift()) value /= 1024;
  return `${value.toFixed(1)} ${units[0]}`;
}

function imageRows({ images }: EngineDisk): Row[] {
  return [...images.images.values()].flatMap((image) => {
    const names = images.namesOf(image.id).map(longName);
    const platforms = images
      .variantsOf(image)
      .map(({ os, architecture }) => `${os}/${architecture}`);
    const about = [
      descriptorOf(images, image).mediaType,
      image.id,
      byteCount(packedBytes(image)),
      platforms.join(),
      '-',
    ];
    return (names.length > 0 ? names : [`moby-dangling@${image.id}`]).map((name) => [
      name,
      ...about,
    ]);
  });
}

/** The snapshots of images and containers. Those of the build cache aren't listed. */
function snapshotRows({ images, containers }: EngineDisk): Row[] {
  const rows = new Map<string, Row>();
  const stacks = [...images.images.values()]
    .flatMap((image) => images.variantsOf(image))
    .filter((image) => images.unpackedBytes(image) > 0)
    .map(chainsOf);
  for (const { id, snapshot } of containers.values())
    stacks.push([...(snapshot?.image ? chainsOf(snapshot.image) : []), `${id}-init`, id]);
  for (const keys of stacks)
    keys.forEach((key, i) =>
      rows.set(key, [key, keys[i - 1] ?? '', containers.has(key) ? 'Active' : 'Committed']),
    );
  return [...rows.values()];
}

export function answerListings({ disk }: { readonly disk: EngineDisk }, call: ApiCall): void {
  const { keepsContent } = disk.images;
  const running = [...disk.containers.values()].filter(({ isRunning }) => isRunning);
  const tables: Record<string, Row[]> = {
    namespaces: [['moby', '']],
    images: keepsContent ? imageRows(disk) : [],
    snapshots: keepsContent ? snapshotRows(disk) : [],
    containers: running.map(({ id, config }) => [
      id,
      keepsContent ? imageName(config.Image) : '-',
      'io.containerd.runc.v2',
    ]),
    tasks: running.map((one) => [
      one.id,
      String(one.running!.pid),
      one.paused ? 'PAUSED' : 'RUNNING',
    ]),
  };
  for (const rows of Object.values(tables)) rows.sort((a, b) => compareText(a[0]!, b[0]!));
  call.json(200, tables);
}

function imageName(text: string): string {
  const name = parseReference(text);
  return isReferenceError(name) ? '-' : longName(withDefaultTag(name));
}
