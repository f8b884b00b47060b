/** patch: applies a unified diff to files. Models BusyBox `patch.c`, which locates each hunk by its lines. */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { linesOf, type Context, type Options, type Tool } from '../tool.ts';

interface Hunk {
  readonly from: number;
  readonly to: number;
  /** The hunk's lines, each with its prefix: space, plus or minus. */
  readonly lines: readonly string[];
}

interface FileChange {
  readonly oldName: string;
  readonly newName: string;
  readonly hunks: Hunk[];
}

function nameOf(line: string): string {
  const [name = '', stamp = ''] = line.slice(4).split('\t');
  // In a diff header, a timestamp at the Unix epoch marks a file that doesn't exist.
  return /^19[0-6]\d|^1970/.test(stamp) ? '/dev/null' : name;
}

function* readPatch(tool: Context, text: string): Sys<FileChange[]> {
  const lines = linesOf(text);
  const changes: FileChange[] = [];
  let oldName = 'MISSING_FILENAME';
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!;
    if (line.startsWith('--- ')) oldName = nameOf(line);
    else if (line.startsWith('+++ ')) changes.push({ oldName, newName: nameOf(line), hunks: [] });
    const head = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))?/.exec(line);
    const change = changes.at(-1);
    if (!head || !change) continue;
    let oldLeft = Number(head[2] ?? 1);
    let newLeft = Number(head[4] ?? 1);
    if (oldLeft < 1 && newLeft < 1) yield* tool.fail(`Really? ${line}`);
    const body: string[] = [];
    while ((oldLeft > 0 || newLeft > 0) && i + 1 < lines.length) {
      // Treat an empty line as an empty context line whose leading space was stripped by a text editor.
      const next = lines[i + 1]! === '' ? ' ' : lines[i + 1]!;
      if (!/^[-+ ]/.test(next)) break;
      if (!next.startsWith('+')) oldLeft--;
      if (!next.startsWith('-')) newLeft--;
      body.push(next);
      i++;
    }
    change.hunks.push({ from: Number(head[1]), to: Number(head[3]), lines: body });
  }
  return changes;
}

/** Number of lines the hunk covers in the old file, or in the new one. */
const sizeOf = (hunk: Hunk, ofOld: boolean) => side(hunk, ofOld ? '+' : '-').length;

const side = ({ lines }: Hunk, without: '+' | '-') =>
  lines.filter((line) => !line.startsWith(without)).map((line) => line.slice(1));

/**
 * Finds the position of a hunk's lines in the file, searching from `start`. A hunk with less trailing than
 * leading context must match at the end of the file.
 */
function placeOf(
  text: readonly string[],
  wanted: readonly string[],
  start: number,
  isLast: boolean,
): number {
  for (let at = start; at + wanted.length <= text.length; at++) {
    if (isLast && at + wanted.length !== text.length) continue;
    if (wanted.every((line, i) => text[at + i] === line)) return at;
  }
  return -1;
}

function context(lines: readonly string[]): number {
  const changed = lines.findIndex((line) => !line.startsWith(' '));
  return changed < 0 ? lines.length : changed;
}

class Patcher {
  private readonly tool: Context;
  private readonly options: Options;

  constructor(tool: Context, options: Options) {
    this.tool = tool;
    this.options = options;
  }

  /** The path stripped according to `-p`; undefined if it has too few components. */
  private strip(name: string): string | undefined {
    const given = this.options.values.get('p');
    if (given === undefined) return name.replace(/^.*\//, '');
    const parts = name.replace(/\/+/g, '/').split('/');
    return parts.length > Number(given) ? parts.slice(Number(given)).join('/') : undefined;
  }

  *change(change: FileChange): Sys<boolean> {
    const { tool, options } = this;
    const { flags, operands } = options;
    const isReverse = flags.has('R');
    const first = change.hunks[0];
    if (!first) return true;
    const before = isReverse ? change.newName : change.oldName;
    // If the patch deletes a file or all its lines, take the path from the `---` header instead of `+++`.
    const isEmptied =
      change.newName === '/dev/null' ||
      (isReverse ? first.from : first.to) + sizeOf(first, isReverse) === 0;
    const path = operands[0] ?? this.strip(isEmptied ? change.oldName : change.newName);
    if (path === undefined) return true;
    const isDry = flags.has('dry');
    if (isEmptied) {
      const removes = flags.has('E');
      yield* tool.print(`${removes ? 'removing' : 'patching file'} ${path}\n`);
      if (!isDry) yield* removes ? sys.unlink(path) : sys.writeFile(path, '');
      return true;
    }
    const isNew = before === '/dev/null' || first.from + sizeOf(first, true) === 0;
    yield* tool.print(`${isNew ? 'creating' : 'patching file'} ${path}\n`);
    yield* tool.flush();
    if (isNew && (yield* sys.exists(path))) yield* tool.fail(`can't open '${path}': File exists`);
    const text = isNew ? '' : yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError)
      return yield* tool.fail(`can't open '${path}': ${errnoText(text.errno)}`);
    const result = yield* this.apply(change.hunks, linesOf(text), isReverse);
    if (result === undefined) return false;
    if (isDry) return true;
    if (isNew && path.includes('/')) yield* sys.makeDirectories(path.replace(/\/[^/]*$/, ''));
    yield* sys.writeFile(path, result.map((line) => `${line}\n`).join(''));
    return true;
  }

  private *apply(
    hunks: readonly Hunk[],
    lines: readonly string[],
    isReverse: boolean,
  ): Sys<string[] | undefined> {
    const { tool, options } = this;
    const out: string[] = [];
    let at = 0;
    for (const [i, hunk] of hunks.entries()) {
      const [old, next] = isReverse
        ? [side(hunk, '-'), side(hunk, '+')]
        : [side(hunk, '+'), side(hunk, '-')];
      const behind = context([...hunk.lines].reverse());
      const isLast = behind === 0 || behind < context(hunk.lines);
      let place = placeOf(lines, old, at, isLast);
      let wanted = next;
      let size = old.length;
      // -N: skip a hunk that is already applied.
      const onlyAdds = !hunk.lines.some((line) => line.startsWith(isReverse ? '+' : '-'));
      const done = onlyAdds ? placeOf(lines, next, at, isLast) : -1;
      if (place < 0 && done >= 0 && options.flags.has('N'))
        [place, wanted, size] = [done, next, next.length];
      if (place < 0) {
        if (done >= 0) yield* tool.say(`Possibly reversed hunk ${i + 1} at ${lines.length + 1}\n`);
        yield* tool.say(`Hunk ${i + 1} FAILED ${hunk.from}/${hunk.to}.\n`);
        yield* tool.say(hunk.lines.map((line) => `${line}\n`).join(''));
        return undefined;
      }
      for (const line of lines.slice(at, place)) out.push(line);
      for (const line of wanted) out.push(line);
      at = place + size;
    }
    for (const line of lines.slice(at)) out.push(line);
    return out;
  }
}

function* runPatch(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'Rup:i:NEfg:',
    long: {
      reverse: 'R',
      unified: 'u',
      strip: '=p',
      input: '=i',
      forward: 'N',
      'remove-empty-files': 'E',
      force: 'f',
      'dry-run': 'dry',
    },
  });
  const source = options.values.get('i') ?? options.operands[1] ?? '-';
  const text = yield* tool.inputText(source);
  if (text === undefined) return 1;
  const patcher = new Patcher(tool, options);
  let isFine = true;
  for (const change of yield* readPatch(tool, text))
    if (!(yield* patcher.change(change))) isFine = false;
  return isFine ? 0 : 1;
}

export const patch: Tool = {
  name: 'patch',
  only: 'busybox',
  longNames: true,
  usage: 'patch [-RNE] [-p N] [-i DIFF] [ORIGFILE [PATCHFILE]]',
  run: runPatch,
};
