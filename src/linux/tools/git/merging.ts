/** Three-way merge, file by file. Models git 2.39 `merge-ort.c` and `xdiff/xmerge.c`. */
import { differences } from '../../../lib/base/index.ts';
import type { Sys } from '../../kernel/index.ts';
import { fromByteText, toByteText } from '../text/byte-text.ts';
import { readBlob, writeObject, type Entry, type Files } from './objects.ts';
import type { Repository } from './repository.ts';

/** Splits text into lines, keeping the newlines. */
const linesOf = (text: string) => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

interface Region {
  readonly from: number;
  readonly to: number;
  readonly ours?: readonly string[];
  readonly theirs?: readonly string[];
}

/**
 * The changes of both sides, in the order of the base text. Overlapping or adjacent changes form one region.
 */
function regionsOf(base: string[], ours: string[], theirs: string[]): Region[] {
  const sides = { ours: differences(base, ours), theirs: differences(base, theirs) };
  const all = [
    ...sides.ours.map((hunk) => ({ ...hunk, side: 'ours' as const })),
    ...sides.theirs.map((hunk) => ({ ...hunk, side: 'theirs' as const })),
  ].sort((a, b) => a.fromA - b.fromA || a.toA - b.toA);
  const groups: (typeof all)[] = [];
  let end = -1;
  for (const hunk of all) {
    if (groups.length > 0 && hunk.fromA <= end) groups.at(-1)!.push(hunk);
    else groups.push([hunk]);
    end = Math.max(end, hunk.toA);
  }
  return groups.map((group) => {
    const from = group[0]!.fromA;
    const to = Math.max(...group.map(({ toA }) => toA));
    const textOf = (side: 'ours' | 'theirs', lines: string[]) => {
      const own = group.filter((hunk) => hunk.side === side);
      if (own.length === 0) return undefined;
      const first = own[0]!;
      const last = own.at(-1)!;
      return lines.slice(first.fromB - (first.fromA - from), last.toB + (to - last.toA));
    };
    const left = textOf('ours', ours);
    const right = textOf('theirs', theirs);
    return { from, to, ...(left ? { ours: left } : {}), ...(right ? { theirs: right } : {}) };
  });
}

interface MergedText {
  readonly text: string;
  readonly isWhole: boolean;
}

/** Three-way merge of a file's text. `names` are the labels of the two sides in conflict markers. */
export function mergeTexts(
  base: string,
  ours: string,
  theirs: string,
  names: readonly [string, string],
): MergedText {
  const common = linesOf(base);
  let text = '';
  let at = 0;
  let isWhole = true;
  for (const region of regionsOf(common, linesOf(ours), linesOf(theirs))) {
    text += common.slice(at, region.from).join('');
    at = region.to;
    const left = region.ours?.join('');
    const right = region.theirs?.join('');
    if (left === undefined || right === undefined || left === right) text += left ?? right ?? '';
    else {
      isWhole = false;
      const ended = (part: string) => (part === '' || part.endsWith('\n') ? part : `${part}\n`);
      text += `<<<<<<< ${names[0]}\n${ended(left)}=======\n${ended(right)}>>>>>>> ${names[1]}\n`;
    }
  }
  return { text: text + common.slice(at).join(''), isWhole };
}

export interface Merged {
  readonly files: Map<string, Entry>;
  /** Conflicted paths, each with its base, ours and theirs versions. */
  readonly conflicts: Map<string, readonly (Entry | undefined)[]>;
  readonly told: readonly string[];
}

/** Three-way merge of two sets of files. `names` are the labels of the two sides in conflict markers. */
export function* mergeFiles(
  repo: Repository,
  sides: readonly [Files, Files, Files],
  names: readonly [string, string],
): Sys<Merged> {
  const [base, ours, theirs] = sides;
  const files = new Map<string, Entry>();
  const conflicts = new Map<string, readonly (Entry | undefined)[]>();
  const told: string[] = [];
  const isSame = (a?: Entry, b?: Entry) => a?.id === b?.id && a?.mode === b?.mode;
  for (const path of [...new Set(sides.flatMap((side) => [...side.keys()]))].sort()) {
    const old = base.get(path);
    const left = ours.get(path);
    const right = theirs.get(path);
    const chosen =
      isSame(left, right) || isSame(old, right) ? left : isSame(old, left) ? right : null;
    if (chosen !== null) {
      if (chosen) files.set(path, chosen);
      continue;
    }
    if (!left || !right) {
      const [gone, kept] = left ? [names[1], names[0]] : [names[0], names[1]];
      told.push(
        `CONFLICT (modify/delete): ${path} deleted in ${gone} and modified in ${kept}.  ` +
          `Version ${kept} of ${path} left in tree.`,
      );
      files.set(path, (left ?? right)!);
      conflicts.set(path, [old, left, right]);
      continue;
    }
    told.push(`Auto-merging ${path}`);
    const texts: string[] = [];
    for (const entry of [old, left, right])
      texts.push(entry ? toByteText(yield* readBlob(repo, entry.id)) : '');
    const merged = mergeTexts(texts[0]!, texts[1]!, texts[2]!, names);
    const id = yield* writeObject(repo, 'blob', fromByteText(merged.text));
    files.set(path, { mode: left.mode, id });
    if (merged.isWhole) continue;
    told.push(`CONFLICT (${old ? 'content' : 'add/add'}): Merge conflict in ${path}`);
    conflicts.set(path, [old, left, right]);
  }
  return { files, conflicts, told };
}
