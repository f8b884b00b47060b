/** The parts of a `linuxkit build` archive. Each tar entry names its source in the YAML file. */
import { familiarImage } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import type { ReadEntry } from '../../../lib/go-compat/index.ts';

export interface SystemPart {
  /** `services[1]` */
  readonly location: string;
  readonly section: string;
  readonly name: string;
  /** '' for a file. */
  readonly image: string;
  /** Paths of files and links. For a container, they are relative to its root. */
  readonly paths: readonly string[];
  /** For a container: its bundle directory, and settings from its config.json. */
  readonly bundle?: {
    readonly folder: string;
    readonly command: string;
    readonly capabilities: readonly string[];
  };
}

/** Files that LinuxKit adds to every root filesystem. */
const ADDED_FILES = /^etc\/(hosts|mtab|resolv\.conf)$/;
const CONFIG = /^(containers\/\w+\/[^/]+)\/config\.json$/;

export function partsOf(entries: readonly ReadEntry[]): SystemPart[] {
  const groups = new Map<string, ReadEntry[]>();
  for (const entry of entries) {
    const location = entry.records?.get('LINUXKIT.location');
    if (location === undefined) continue;
    if (!groups.has(location)) groups.set(location, []);
    groups.get(location)!.push(entry);
  }
  return [...groups].map(([location, own]): SystemPart => {
    const section = location.replace(/\[.*/, '');
    const source = own[0]!.records!.get('LINUXKIT.source') ?? '';
    const image = section === 'files' ? '' : familiarImage(source);
    const config = own.find(({ name }) => CONFIG.test(name));
    const bundle = config && bundleOf(config);
    const names = own.filter(({ type }) => type !== 'dir').map(({ name }) => name);
    const inside = bundle
      ? names.flatMap(
          (name) => /^containers\/\w+\/[^/]+\/(?:lower|rootfs)\/(.+)/.exec(name)?.[1] ?? [],
        )
      : names;
    const paths = inside
      .filter((path) => section === 'files' || !ADDED_FILES.test(path))
      .map((path) => `/${path}`);
    const name = (bundle?.folder ?? (image.replace(/[:@][^/]*$/, '') || own.at(-1)!.name)).replace(
      /^.*\//,
      '',
    );
    return { location, section, name, image, paths, ...(bundle ? { bundle } : {}) };
  });
}

/** The archive is untrusted input, so an invalid config.json is treated as empty. */
function bundleOf({ name, data }: ReadEntry): NonNullable<SystemPart['bundle']> {
  const folder = `/${CONFIG.exec(name)![1]}`;
  try {
    const { process } = JSON.parse(decodeUtf8(data)) as {
      process: { args: unknown[]; capabilities: { bounding?: unknown[] } };
    };
    return {
      folder,
      command: process.args.join(' '),
      capabilities: (process.capabilities.bounding ?? []).map(String),
    };
  } catch {
    return { folder, command: '', capabilities: [] };
  }
}

/** For each line of a YAML file in block style, the location that it belongs to, or ''. */
export function locationsOf(lines: readonly string[]): string[] {
  let section = '';
  let index = -1;
  let indent = -1;
  return lines.map((line) => {
    const key = /^(\w+):/.exec(line)?.[1];
    if (key !== undefined) [section, index, indent] = [key, -1, -1];
    const dash = /^ *(?=- )/.exec(line)?.[0].length;
    if (dash !== undefined && (indent < 0 || dash === indent)) [index, indent] = [index + 1, dash];
    if (line.trim() === '') return '';
    return section === 'kernel' ? section : index < 0 ? '' : `${section}[${index}]`;
  });
}
