/** Formats an image family's history as the lines that `src/docker/hub/official/table.ts` reads. */
import { isDated, longestFirst, type Family, type Version } from './history.ts';

interface Run {
  readonly head: string;
  readonly days: string[];
  readonly endings: string;
  last: Version;
}

const DAY = 86_400;
const dayOf = ({ since }: Version) => Math.floor(since / DAY);

export function linesFor({ versions, words, hasV }: Family): string[] {
  const names = versions.map(({ name }) => name);
  const runs: Run[] = [];
  for (const version of versions) {
    const run = runs.at(-1);
    const endings = version.images.map(wordOf).sort().join(' ');
    if (run && run.endings === endings && follows(run, version)) {
      run.days.push(String(dayOf(version) - dayOf(run.last)));
      run.last = version;
    } else {
      const head = isDated(version.name) ? version.name.slice(0, -9) : version.name;
      const day = new Date(version.since * 1000).toISOString().slice(2, 10).replaceAll('-', '');
      runs.push({ head, days: [day], endings, last: version });
    }
  }
  return [
    ...(hasV ? ['@v/'] : []),
    ...[...words].map(([word, own]) => `@${word}/${rangesOf(names, own).join(' ')}`),
    ...runs.map(({ head, days, endings }, i) => {
      const isSame = runs[i - 1]?.endings === endings;
      return `${head}/${days.join(' ')}${isSame ? '' : `/${endings}`}`;
    }),
  ];
}

function wordOf(endings: ReadonlySet<string>): string {
  return [...endings].sort(longestFirst).join('=') || '=';
}

function follows({ head, last }: Run, version: Version): boolean {
  if (dayOf(version) < dayOf(last)) return false;
  if (isDated(version.name)) return version.name.slice(0, -9) === head;
  return version.name === last.name.replace(/\d+$/, (part) => String(Number(part) + 1));
}

/** Collapses consecutive versions into ranges such as `18.12.0..18.20.8`. */
function rangesOf(names: readonly string[], own: ReadonlySet<string>): string[] {
  const ranges: string[][] = [];
  for (const [i, name] of names.entries()) {
    if (!own.has(name)) continue;
    if (i > 0 && own.has(names[i - 1]!)) ranges.at(-1)!.push(name);
    else ranges.push([name]);
  }
  return ranges.map((range) => (range.length === 1 ? range[0]! : `${range[0]!}..${range.at(-1)!}`));
}
