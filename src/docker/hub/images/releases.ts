/**
 * Parser for release tables (recipe.ts). Each line has the version and tags (`0..11` means that the earlier
 * patch releases exist too); the date; `FLAVOUR:BASE` for each flavor, with the image size in MB
 * (unpacked/compressed); and finally the values for the recipe's placeholders.
 *
 * Known differences: a release's time of day and the dates of earlier patch releases are not the real ones.
 * Earlier patch releases reuse the placeholder values of the latest one, without its checksums.
 */
import { parseDate } from '../../../lib/base/index.ts';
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

/** Parses one line of a table into its release and that release's earlier patch versions. */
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

/**
 * Gives each tag of a placeholder its own time and size, and therefore its own ID. Only `latest` and the short
 * forms of the first version, such as 4.8 for 4.8.1, remain aliases.
 */
export function splitByTag(release: Release): Release[] {
  const isAlias = (tag: string) => tag === 'latest' || `${release.version}.`.startsWith(`${tag}.`);
  const others = release.tags
    .filter((tag) => !isAlias(tag))
    .map((tag, i) => {
      const scale = (/alpine|slim/.test(tag) ? 0.7 : 1) * (1 + (i + 1) / 100);
      const builds = release.builds.map((build) => ({
        ...build,
        size: Math.round(build.size * scale),
        blobSize: Math.round(build.blobSize * scale),
      }));
      const date = new Date(parseDate(release.date) + i * 1000).toISOString().replace('.000', '');
      return { ...release, tags: [tag], date, builds };
    });
  return [{ ...release, tags: release.tags.filter(isAlias) }, ...others];
}

function withVersion(values: Release['values'], version: string): Release['values'] {
  return { ...values, V: version, MINOR: version.split('.').slice(0, 2).join('.') };
}

/**
 * Returns a release's template values, adapted for a different version of the same image. Checksums are
 * dropped.
 */
export function valuesFor({ values }: Release, version: string): Release['values'] {
  if (version === values['V']) return values;
  const { SHA: _, SUM: __, ROOT: ___, MAJOR, ...kept } = values;
  const [major = '', minor] = version.split('.');
  const series = Number(major) < 10 ? `${major}.${minor}` : major;
  return withVersion(MAJOR === undefined ? kept : { ...kept, MAJOR: series }, version);
}

/**
 * Generates the earlier patch releases in `range`, dated about a month apart, as is typical for most
 * projects.
 */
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
