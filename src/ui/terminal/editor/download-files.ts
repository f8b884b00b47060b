/** Downloads of a node's files, simulated or real. A folder becomes a zip archive. */
import { Zip, ZipPassThrough } from 'fflate';
import type { TreeEntry } from '../../../api/index.ts';
import { formatList, formatNumber, t, translated } from '../../../i18n/index.ts';
import { containsStandIn } from '../../../labs/folders/index.ts';
import { encodeUtf8, NO_BYTES } from '../../../lib/base/index.ts';
import { download } from '../../kit/download.ts';
import { readParts, readTree } from './machine-files.ts';
import { isRebuildable } from './rebuildable.ts';

export interface Source {
  readonly node: string;
  readonly path: string;
  /** Whether to leave out installed packages and build output. */
  readonly isProject?: boolean;
}

/** The page holds the whole download in memory. */
const MAX_MB = 1000;
/** A zip archive has at most 65,535 entries. */
const MAX_FILES = 50_000;
/** Real mode starts a process for each read. */
const BATCH = 8;
/** Stand-ins are only put into small text files. */
const STAND_IN_MAX_BYTES = 1 << 20;
const NAMES_SHOWN = 10;
const UNIX = 3;
const TYPE_BITS = { file: 0o100000, dir: 0o040000, symlink: 0o120000 };
/** A zip archive can't hold an earlier time. */
const EARLIEST_MS = Date.UTC(1980, 0, 2);

interface Item extends TreeEntry {
  readonly node: string;
  /** Its path in the download. */
  readonly name: string;
}

const nameOf = ({ node, path }: Source) => path.split('/').findLast(Boolean) ?? node;

async function itemsOf(source: Source, root: string): Promise<Item[]> {
  const tree = await readTree(source.node, source.path);
  const prefix = tree[0]?.path.replace(/\/$/, '').length ?? 0;
  return tree.map((entry) => {
    const name = [root, ...entry.path.slice(prefix).split('/')].filter(Boolean).join('/');
    return { ...entry, node: source.node, name };
  });
}

/** Downloads a file or folder. Resolves to what the user must know about it, or ''. */
export function downloadPath(source: Source): Promise<string> {
  const name = nameOf(source);
  const isWanted = (item: Item) => !source.isProject || !isRebuildable(item.name);
  return explained(async () => save(name, (await itemsOf(source, name)).filter(isWanted)));
}

/** Downloads one archive with the home folder of each node, without its caches. */
export function downloadHomes(nodes: readonly string[]): Promise<string> {
  return explained(async () => {
    const homes = await Promise.all(nodes.map((node) => itemsOf({ node, path: '/root' }, node)));
    const items = homes.flat().filter(({ name }) => !name.split('/').includes('.cache'));
    return save('drydock-files', items);
  });
}

const explained = (work: () => Promise<string>) =>
  work().catch((error: Error) => t`Nothing was downloaded. ${translated(error.message)}`);

async function save(name: string, items: readonly Item[]): Promise<string> {
  const bytes = items.reduce((sum, { size }) => sum + size, 0);
  if (items.length > MAX_FILES || bytes > MAX_MB * 1_000_000) {
    const files = formatNumber(MAX_FILES);
    const size = formatNumber(MAX_MB);
    throw new Error(
      t`A download has at most ${files} files and ${size} MB. Choose a smaller folder.`,
    );
  }
  const withStandIns: string[] = [];
  const contentOf = async (item: Item): Promise<Uint8Array[]> => {
    if (item.type === 'symlink') return [encodeUtf8(item.target)];
    const parts = item.size > 0 ? await readParts(item.node, item.path, item.size) : [];
    if (item.size <= STAND_IN_MAX_BYTES && containsStandIn(parts[0] ?? NO_BYTES))
      withStandIns.push(item.name);
    return parts;
  };
  const [first] = items;
  if (first?.type === 'file')
    download(name, blobOf(await contentOf(first)), 'application/octet-stream');
  else download(`${name}.zip`, await zipOf(items, contentOf), 'application/zip');
  if (withStandIns.length === 0) return '';
  const names = withStandIns.toSorted().slice(0, NAMES_SHOWN);
  const more = withStandIns.length - names.length;
  const list = formatList(more > 0 ? [...names, t`${more} more`] : names);
  return t`These files have stand-ins instead of your secrets, so don’t copy them over your own: ${list}.`;
}

const blobOf = (parts: Uint8Array[]) => new Blob(parts as BlobPart[]);

/** The entries aren't compressed, because that would keep the page busy. */
async function zipOf(items: readonly Item[], contentOf: (item: Item) => Promise<Uint8Array[]>) {
  const parts: Uint8Array[] = [];
  const zip = new Zip((error, part) => {
    if (error) throw error;
    parts.push(part);
  });
  for (let at = 0; at < items.length; at += BATCH) {
    const batch = items.slice(at, at + BATCH);
    const contents = await Promise.all(batch.map(contentOf));
    for (const [i, { name, type, mode, mtimeUs }] of batch.entries()) {
      const entry = new ZipPassThrough(type === 'dir' ? `${name}/` : name);
      entry.os = UNIX;
      entry.attrs = (TYPE_BITS[type] | mode) << 16;
      entry.mtime = Math.max(EARLIEST_MS, mtimeUs / 1000);
      zip.add(entry);
      for (const part of contents[i]!) {
        entry.push(part);
        // The checksum of a large file would otherwise block input.
        if (contents[i]!.length > 1) await new Promise((resolve) => setTimeout(resolve));
      }
      entry.push(NO_BYTES, true);
    }
  }
  zip.end();
  return blobOf(parts);
}
