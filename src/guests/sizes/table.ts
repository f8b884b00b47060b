/**
 * Tables of package sizes, and dependency resolution without versions or conflicts. A row holds a name, the
 * installed and download sizes in KiB, and relations: `a|b` is a choice, and `?a` a recommendation.
 */
import { SIZE_NOTICE } from '../../api/index.ts';
import { english, sizeStub } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';

type Relations = readonly (readonly string[])[];

export interface Sized {
  readonly bytes: number;
  readonly download: number;
  readonly needs: Relations;
  readonly recommends: Relations;
}
export type SizeTable = ReadonlyMap<string, Sized>;

/** A later row replaces an earlier one of the same name. */
export function sizeTable(rows: readonly string[]): SizeTable {
  return new Map(
    rows.map((row) => {
      const [name, installed, download, ...relations] = row.trim().split(' ');
      const choices = (isOptional: boolean) =>
        relations
          .filter((each) => each.startsWith('?') === isOptional)
          .map((each) => each.replace('?', '').split('|'));
      const sizes = { bytes: Number(installed) * 1024, download: Number(download) * 1024 };
      return [name!, { ...sizes, needs: choices(false), recommends: choices(true) }];
    }),
  );
}

/** The packages that installing `names` adds to those that are present. */
export function resolve(
  table: SizeTable,
  names: readonly string[],
  present: ReadonlySet<string> = new Set(),
  withRecommends = false,
): string[] {
  const added = new Set(names.filter((name) => !present.has(name)));
  // Choices wait until all the certain packages are in, because one of those may settle them.
  const choices: (readonly string[])[] = [];
  const isMet = (choice: readonly string[]) =>
    choice.some((name) => present.has(name) || added.has(name));
  let visited = 0;
  for (const name of added) {
    const { needs = [], recommends = [] } = table.get(name) ?? {};
    for (const choice of withRecommends ? [...needs, ...recommends] : needs)
      if (choice.length > 1) choices.push(choice);
      else if (!isMet(choice)) added.add(choice[0]!);
    const open = ++visited === added.size && choices.find((choice) => !isMet(choice));
    if (open) added.add(open[0]!);
  }
  return [...added];
}

export function* writeStub(path: string, bytes: number, compressed = bytes): Sys<void> {
  yield* sys.makeParents(path, 0o755);
  yield* sys.writeFile(path, sizeStub(bytes, compressed), 0o644);
}

export function* noticeUnknownSizes(names: readonly string[]): Sys<void> {
  if (names.length > 0)
    yield* sys.notice(
      SIZE_NOTICE,
      english`Drydock doesn't know the size of ${names.join(', ')}, so a real installation takes more space.`,
    );
}
