/**
 * The history of an image family in docker-library/official-images: its versions, their dates and their tags.
 */
import { execFileSync } from 'node:child_process';

export interface Version {
  readonly name: string;
  /** The version's date, in seconds since 1970. */
  readonly since: number;
  /** The tag suffixes of this version, one set per image variant. */
  readonly images: readonly ReadonlySet<string>[];
}

export interface Family {
  /** Oldest version first. */
  readonly versions: readonly Version[];
  /** The versions that an alias such as `lts` has pointed to. */
  readonly words: ReadonlyMap<string, ReadonlySet<string>>;
  /** Every tag that has ever existed. */
  readonly tags: ReadonlySet<string>;
  /** Whether versions are also written as `v2.10`. */
  readonly hasV: boolean;
}

interface Draft {
  readonly since: number;
  readonly images: Map<string, Set<string>>;
}

const NUMBERED = /^(\d+(?:u\d+)?(?:\.\d+)*(?:_\d+(?:\.\d+)*)?(?:-b\d+)?)(?:-(.*))?$/;
const DATED = /^([a-z]+-20\d{6})(?:-(.*))?$/;
const EARLY = /\d(a|b|rc|RC|beta|alpha|ea)\d|-(rc|ea|beta|m)\d*\b|^(rc|beta)\b|_rc/;

/** Splits a tag into its version and its suffix. */
function split(tag: string): readonly [version: string, ending: string] | undefined {
  const found = DATED.exec(tag) ?? NUMBERED.exec(tag);
  return found ? [found[1]!, found[2] ?? ''] : undefined;
}

export const isDated = (version: string): boolean => /^[a-z]/.test(version);

export function readFamily(clone: string, name: string, until: string): Family {
  const drafts = new Map<string, Draft>();
  const words = new Map<string, Set<string>>();
  const seen = new Set<string>();
  for (const { time, text } of filesOf(clone, `library/${name}`, until))
    for (const given of imagesIn(text)) {
      if (given.some((tag) => EARLY.test(tag))) continue;
      for (const tag of given) seen.add(tag);
      const tags = [...new Set(given.map((tag) => tag.replace(/^v(?=\d)/, '')))];
      for (const version of versionsIn(tags)) {
        const endings = endingsOf(version, tags);
        if (!isDated(version)) addWords(words, tags, version, endings);
        const day = /-(\d{4})(\d\d)(\d\d)$/.exec(version);
        const since = day ? Date.parse(`${day[1]}-${day[2]}-${day[3]}`) / 1000 : time;
        const draft = drafts.get(version) ?? { since, images: new Map<string, Set<string>>() };
        drafts.set(version, draft);
        addImage(draft, endings);
      }
    }
  const versions = [...drafts]
    .map(([version, { since, images }]) => ({
      name: version,
      since,
      images: [...images.values()].filter((endings) => endings.size > 0),
    }))
    .sort((a, b) => compare(a.name, b.name));
  const hasV = [...seen].some((tag) => /^v\d/.test(tag));
  return { versions, words, tags: seen, hasV };
}

/** The contents of a file after each commit that changed it, oldest first. */
function filesOf(clone: string, path: string, until: string): { time: number; text: string }[] {
  const git = (args: readonly string[], input = '') =>
    execFileSync('git', ['-C', clone, ...args], { input, maxBuffer: 2 ** 30 });
  const range = [`--until=${until}T23:59:59Z`, '--format=%H %ct', '--', path];
  const log = git(['log', '--reverse', ...range]).toString();
  const commits = log.split('\n').filter((line) => line !== '');
  const names = commits.map((line) => `${line.split(' ')[0]!}:${path}\n`).join('');
  const all = git(['cat-file', '--batch'], names);
  let at = 0;
  return commits.map((line) => {
    const start = all.indexOf('\n', at) + 1;
    const [, kind, size] = all.toString('utf8', at, start).split(' ');
    const end = start + (kind === 'blob' ? Number(size) : 0);
    at = kind === 'blob' ? end + 1 : start;
    return { time: Number(line.split(' ')[1]), text: all.toString('utf8', start, end) };
  });
}

/**
 * Parses a family's file in official-images, and returns the tags of each image for Linux on amd64. Until
 * 2016, these files had one line per tag.
 */
function imagesIn(text: string): string[][] {
  const images: string[][] = [];
  const bySource = new Map<string, string[]>();
  let usual = 'amd64';
  for (const part of text.split(/\n\s*\n/)) {
    const field = (name: string) =>
      new RegExp(`^${name}:[ \\t]*(.*(?:\\n[ \\t]+.*)*)`, 'm').exec(part)?.[1];
    const tags = field('Tags');
    const machines = field('Architectures') ?? usual;
    if (tags === undefined) {
      usual = machines;
      for (const [, tag = '', source = ''] of part.matchAll(/^([\w.-]+): *(\w+:\/\/\S+@.*)$/gm))
        bySource.set(source, [...(bySource.get(source) ?? []), tag]);
    } else if (/\bamd64\b/.test(machines) && !/windowsservercore|nanoserver/.test(tags)) {
      const all = `${tags},${field('SharedTags') ?? ''}`;
      images.push(all.split(/[,\s]+/).filter((tag) => tag !== ''));
    }
  }
  return [...images, ...bySource.values()];
}

/**
 * Extracts an image's versions from its tags: the longest version number, and the date-based version if there
 * is one.
 */
function versionsIn(tags: readonly string[]): string[] {
  const all = tags.flatMap((tag) => split(tag)?.[0] ?? []);
  const numbers = all.filter((version) => !isDated(version));
  const whole = numbers.sort((a, b) => b.length - a.length).slice(0, 1);
  return [...whole, ...all.filter(isDated).slice(0, 1)];
}

function endingsOf(version: string, tags: readonly string[]): string[] {
  const endings = tags.map(split).flatMap((parts) => (parts?.[0] === version ? parts[1] : []));
  return [...new Set(endings)].sort(longestFirst);
}

export const longestFirst = (a: string, b: string): number =>
  b.length - a.length || (a < b ? -1 : Number(a > b));

/**
 * Adds an image variant with these tag suffixes, and removes each suffix from the variant that had it before.
 */
function addImage({ images }: Draft, endings: readonly string[]): void {
  for (const others of images.values()) for (const ending of endings) others.delete(ending);
  const name = endings[0]!;
  images.set(name, new Set([...(images.get(name) ?? []), ...endings]));
}

function addWords(
  words: Map<string, Set<string>>,
  tags: readonly string[],
  version: string,
  endings: readonly string[],
): void {
  for (const tag of tags.filter((own) => !split(own))) {
    const ending = endings.find((own) => own === '' || tag.endsWith(`-${own}`)) ?? tag;
    const before = ending === '' ? tag : tag.slice(0, -ending.length - 1);
    const word = endings.includes(tag) ? 'latest' : before;
    if (/^[a-z]+$/.test(word)) words.set(word, (words.get(word) ?? new Set()).add(version));
  }
}

function compare(a: string, b: string): number {
  const [code, other] = [a, b].map((name) => (isDated(name) ? name.slice(0, -9) : ''));
  if (code !== other) return code! < other! ? -1 : 1;
  const [own, others] = [a, b].map((name) => name.split(/\D+/).map(Number));
  for (const [i, part] of own!.entries()) {
    const order = part - (others![i] ?? -1);
    if (order !== 0) return order;
  }
  return own!.length - others!.length;
}
