/**
 * The tables of releases (recipe.ts). A line: version and tags (`0..11`: its earlier patches are there
 * too); date; then for each flavour that it came in `FLAVOUR:BASE`, with the image's size in MB
 * (unpacked/compressed); and at last the values for the gaps of the recipe.
 *
 * Knowingly different: the time of day of a release, the days of earlier patches, and that these have the
 * values of the last one, without its checksums.
 */
import { parseDate } from '../../../lib/base';
export interface Release {
  readonly version: string;
  readonly tags: readonly string[];
  readonly date: string;
  readonly builds: readonly Build[];
  readonly values: Readonly<Record<string, string>>;
}
export interface Build {
  readonly flavour: string;
  readonly on: string;
  readonly size: number;
  readonly blobSize: number;
}
export function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line.trim() !== '');
}

/** The release of a line, and the patches that went before it. */
export function releasesOf(line: string): Release[] {
  const [names = '', date = '', ...rest] = line.split(';').map((part) => part.trim());
  const words = names.split(/\s+/);
  const version = words[0]!;
  const builds: Build[] = [];
  const values: Record<string, string> = {};
  for (const part of rest) {
    const build = /^(\w+):(\S*) ([\d.]+)\/([\d.]+)$/.exec(part);
    if (build) {
      const [, flavour = '', on = '', size, blobSize] = build;
      builds.push({ flavour, on, size: mega(size), blobSize: mega(blobSize) });
    } else for (const [, name, value] of part.matchAll(/(\w+)=(\S*)/g)) values[name!] = value!;
  }
  const tags = words.filter((word) => !word.includes('..'));
  const release = { version, tags, date, builds, values: withVersion(values, version) };
  const range = words.find((word) => word.includes('..'));
  return range === undefined ? [release] : [release, ...earlier(release, range)];
}

function withVersion(values: Release['values'], version: string): Release['values'] {
  return { ...values, V: version, MINOR: version.split('.').slice(0, 2).join('.') };
}

/** What a release has for another version that is made after it: its checksums are its own. */
export function valuesFor({ values }: Release, version: string): Release['values'] {
  if (version === values['V']) return values;
  const { SHA: _, SUM: __, ROOT: ___, MAJOR, ...kept } = values;
  const [major = '', minor] = version.split('.');
  const series = Number(major) < 10 ? `${major}.${minor}` : major;
  return withVersion(MAJOR === undefined ? kept : { ...kept, MAJOR: series }, version);
}

/** About one a month, as most projects have them. */
function earlier(release: Release, range: string): Release[] {
  const [first = 0, last = 0] = range.split('..').map(Number);
  const { version, date, values } = release;
  const stem = version.slice(0, version.lastIndexOf('.') + 1);
  const { SHA: _, SUM: __, ...kept } = values;
  return Array.from({ length: last - first + 1 }, (_own, i) => {
    const own = `${stem}${first + i}`;
    const day = new Date(parseDate(date) - (last - first - i + 1) * MONTH_MS);
    const when = day.toISOString().slice(0, 10);
    return { ...release, version: own, tags: [own], date: when, values: withVersion(kept, own) };
  });
}

const MONTH_MS = 30 * 86_400_000;
const mega = (text: string | undefined) => Math.round(Number(text) * 1e6);
