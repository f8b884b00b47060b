/**
 * The official images by rule: what is written down of a family is its versions, with the day of each and
 * the endings of its tags; all tags follow. The tables beside this file are made by
 * `src/scripts/official-tables.ts`. Their lines:
 *   18.20.0/240326 8 7/bookworm= slim=bookworm-slim
 *       a version, its day (yymmdd), the days from there to the next ones (18.20.1, 18.20.2); then one word
 *       an image, with the endings that it is known by. Without them, they are those of the line above.
 *   bookworm/230612 14 20/=
 *       the same of images that are named by their days: bookworm-20230612
 *   @lts/18.12.0..18.20.8 20.9.0
 *       a word that stood for these versions in its time
 *   @v/
 *       every number is also written with a v: v2.10
 *   !/11-9-jre 23
 *       tags that the rules would make, but that never were
 *
 * Knowingly different: early versions (rc, beta) and images of Windows are not there; an ending that was
 * given to another base between two releases is the last one's.
 */
import { parseDate } from '../../../lib/base';
export interface OfficialImage {
  /** `18.20.1`, `bookworm-20230626` */
  readonly version: string;
  /** `2024-04-03` */
  readonly date: string;
  /** Without the hyphen before them; an empty one is the version alone. */
  readonly endings: readonly string[];
  readonly tags: readonly string[];
}

interface Release {
  readonly version: string;
  readonly date: string;
  readonly images: readonly (readonly string[])[];
}

const DAY_MS = 86_400_000;

/** Every image of a family's table with all its tags: those that moved on are with the last that had them. */
export function officialImages(table: string): OfficialImage[] {
  const lines = table.split('\n').filter((line) => line !== '');
  const releases = releasesIn(lines.filter((line) => !/^[@!]/.test(line)));
  const images = releases.flatMap(({ version, date, images: all }) =>
    all.map((endings) => ({ version, date, endings, tags: [] as string[] })),
  );
  const wordsOf = wordsIn(
    lines.filter((line) => line.startsWith('@')),
    releases.map(({ version }) => version),
  );
  const holders = new Map<string, { tags: string[] }>();
  for (const image of images) {
    const short = shortened(image.endings);
    for (const name of [...namesOf(image.version), ...(wordsOf.get(image.version) ?? [])])
      for (const ending of name === image.version ? image.endings : short)
        holders.set(tagOf(name, ending), image);
  }
  if (lines.includes('@v/'))
    for (const [tag, image] of [...holders]) if (/^\d/.test(tag)) holders.set(`v${tag}`, image);
  const never = new Set(
    lines
      .find((line) => line.startsWith('!'))
      ?.slice(2)
      .split(' '),
  );
  for (const [tag, image] of holders) if (!never.has(tag)) image.tags.push(tag);
  return images;
}

/** `latest` with an ending is the ending alone. */
function tagOf(name: string, ending: string): string {
  if (ending === '') return name;
  return name === 'latest' ? ending : `${name}-${ending}`;
}

/** Of Java, a series without a word is its compiler: `17` and `17-jdk`. */
function shortened(endings: readonly string[]): readonly string[] {
  const compilers = endings.filter((ending) => /^jdk\b/.test(ending));
  if (compilers.length === 0) return endings;
  return [...new Set([...endings, ...compilers.map((ending) => ending.slice('jdk-'.length))])];
}

/** `18.20.4`, `18.20` and `18`; `bookworm-20240110` and `bookworm`; but `17.0.9_9` and `17`. */
function namesOf(version: string): string[] {
  if (/^[a-z]/.test(version)) return [version, version.slice(0, version.lastIndexOf('-'))];
  if (/[_u]/.test(version)) return [version, String(Number.parseInt(version, 10))];
  const parts = version.split('.');
  return parts.map((_, i) => parts.slice(0, i + 1).join('.')).reverse();
}

function releasesIn(lines: readonly string[]): Release[] {
  let images: Release['images'] = [];
  return lines.flatMap((line) => {
    const [head = '', days = '', endings] = line.split('/');
    if (endings !== undefined) images = endings.split(' ').map(endingsOf);
    const [first = '', ...gaps] = days.split(' ');
    let time = parseDate(`20${first.slice(0, 2)}-${first.slice(2, 4)}-${first.slice(4)}`);
    return [0, ...gaps.map(Number)].map((gap, i) => {
      time += gap * DAY_MS;
      const date = new Date(time).toISOString().slice(0, 10);
      return { version: versionAt(head, i, date), date, images };
    });
  });
}

/** `=` is the ending that is none. */
const endingsOf = (word: string) => (word === '=' ? [''] : word.split('='));

function versionAt(head: string, step: number, date: string): string {
  if (/^[a-z]/.test(head)) return `${head}-${date.replaceAll('-', '')}`;
  return step === 0 ? head : head.replace(/\d+$/, (last) => String(Number(last) + step));
}

/** The words of each version. */
function wordsIn(lines: readonly string[], versions: readonly string[]): Map<string, string[]> {
  const words = new Map<string, string[]>();
  for (const line of lines) {
    const [word = '', ranges = ''] = line.slice(1).split('/');
    for (const range of ranges.split(' ')) {
      const [first = '', last = first] = range.split('..');
      for (const version of versions.slice(versions.indexOf(first), versions.indexOf(last) + 1))
        words.set(version, [...(words.get(version) ?? []), word]);
    }
  }
  return words;
}
