/** What an archive of `linuxkit build` is made of: each entry names the place in the YAML file that it comes of. */
import { decodeUtf8 } from '../../../lib/base';
import type { ReadEntry } from '../../../lib/go-compat';

export interface SystemPart {
  /** `services[1]` */
  readonly location: string;
  readonly section: string;
  readonly name: string;
  /** '' of a file. */
  readonly image: string;
  /** Files and links as they lie in the system; of a container, as it sees them. */
  readonly paths: readonly string[];
  /** Of a container: the folder of its bundle, and what its config.json lets it do. */
  readonly bundle?: {
    readonly folder: string;
    readonly command: string;
    readonly capabilities: readonly string[];
  };
}

/** What every root is given. */
const GIVEN = /^etc\/(hosts|mtab|resolv\.conf)$/;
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
    const image = section === 'files' ? '' : source.replace(/^docker\.io\/(library\/)?/, '');
    const config = own.find(({ name }) => CONFIG.test(name));
    const bundle = config && bundleOf(config);
    const names = own.filter(({ type }) => type !== 'dir').map(({ name }) => name);
    const inside = bundle
      ? names.flatMap(
          (name) => /^containers\/\w+\/[^/]+\/(?:lower|rootfs)\/(.+)/.exec(name)?.[1] ?? [],
        )
      : names;
    const paths = inside
      .filter((path) => section === 'files' || !GIVEN.test(path))
      .map((path) => `/${path}`);
    const name = (bundle?.folder ?? (image.replace(/[:@][^/]*$/, '') || own.at(-1)!.name)).replace(
      /^.*\//,
      '',
    );
    return { location, section, name, image, paths, ...(bundle ? { bundle } : {}) };
  });
}

/** Anybody can write an archive: what is no text in it counts as nothing. */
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

/** For each line of a YAML file in block style, the location that it tells of; '' for the others. */
export function locationsOf(lines: readonly string[]): string[] {
  let [section, index, indent] = ['', -1, -1];
  return lines.map((line) => {
    const key = /^(\w+):/.exec(line)?.[1];
    if (key !== undefined) [section, index, indent] = [key, -1, -1];
    const dash = /^ *(?=- )/.exec(line)?.[0].length;
    if (dash !== undefined && (indent < 0 || dash === indent)) [index, indent] = [index + 1, dash];
    if (line.trim() === '') return '';
    return section === 'kernel' ? section : index < 0 ? '' : `${section}[${index}]`;
  });
}
