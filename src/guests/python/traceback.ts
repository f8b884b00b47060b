/**
 * Prints exceptions as CPython 3.10 does (`Python/pythonrun.c`, `traceback.c`).
 *
 * Our library has lines of its own, and a trace through it would not read as the real one. So a line
 * there may end with a remark that tells which frames stand for it: `#@ redis/client.py:1235 name | code`,
 * several apart by ` ;; `, or `#@ -` for none. The name, and the code, are its own where not said. A file that
 * begins with `#@ -` shows no others.
 */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { caretsUnder, placeIn } from './carets.ts';
import { reasonOf } from './evidence.ts';
import { moduleInLibrary, placeInLibrary } from './library-names.ts';
import { librarySource, readIfThere } from './importing.ts';
import { nearestAttribute } from './suggestions.ts';
import { str } from './text.ts';
import { notModelled } from './unmodelled.ts';
import { EXCEPTION } from './classes.ts';
import { PyList, PyObject, PyTuple, isSubclass, type TraceLine } from './values.ts';
import type { Vm } from './vm.ts';

const CAUSE = '\nThe above exception was the direct cause of the following exception:\n\n';
const CONTEXT = '\nDuring handling of the above exception, another exception occurred:\n\n';
const CARETS_SINCE = 11;
/** The same line so often in a row is told once with a count. */
const REPEATS = 3;
const CHAIN_MAX = 20;
/** Exceptions of a group that are told. */
const GROUP_MAX = 15;

export function* tracebackText(vm: Vm, error: PyObject, depth = 0, within = 0): Sys<string> {
  let text = '';
  const cause = error.names.get('__cause__');
  const context = error.names.get('__context__');
  if (depth < CHAIN_MAX && cause instanceof PyObject)
    text = (yield* tracebackText(vm, cause, depth + 1, within)) + CAUSE;
  else if (
    depth < CHAIN_MAX &&
    context instanceof PyObject &&
    error.names.get('__suppress_context__') !== true
  )
    text = (yield* tracebackText(vm, context, depth + 1, within)) + CONTEXT;
  const inside = error.names.get('exceptions');
  const lines =
    error.trace !== undefined && error.trace.length > 0 ? yield* frameLines(vm, error.trace) : '';
  // A name that only Drydock lacks is no slip, and no reason to install a package.
  if (depth === 0 && (yield* notModelled(vm, error)) !== undefined)
    error.names.set('$lacked', true);
  else if (depth === 0) yield* sys.evidence(reasonOf(error, lines));
  const end = (yield* lastLine(vm, error)) + (yield* notesOf(vm, error));
  if (inside instanceof PyTuple) return text + (yield* groupText(vm, inside, lines, end, within));
  return text + (lines === '' ? '' : `Traceback (most recent call last):\n${lines}`) + end;
}

const indented = (text: string, by: string) => text.replace(/^(?=.)/gm, by);

/** A group: its own trace, and then each exception in it behind a rule. */
function* groupText(
  vm: Vm,
  { items }: PyTuple,
  lines: string,
  end: string,
  within: number,
): Sys<string> {
  const head = lines === '' ? '' : `Exception Group Traceback (most recent call last):\n${lines}`;
  let text = indented(head + end, within === 0 ? '  | ' : '| ');
  if (within === 0) text = text.replace('  | ', '  + ');
  const margin = within === 0 ? '  ' : '';
  for (const [i, each] of items.entries()) {
    const mark = i === 0 ? '+-+' : '  +';
    const title = i >= GROUP_MAX ? '...' : String(i + 1);
    text += `${margin}${mark}---------------- ${title} ----------------\n`;
    const inner =
      i >= GROUP_MAX
        ? `and ${items.length - GROUP_MAX} more exceptions\n`
        : yield* tracebackText(vm, each as PyObject, 1, within + 1);
    const isGroup = (each as PyObject).names.get('exceptions') instanceof PyTuple;
    text += indented(inner, isGroup ? `${margin}  ` : `${margin}  | `);
    if (i >= GROUP_MAX) break;
  }
  // One that ends with a group ends with the rule of that.
  const last = items.at(-1);
  const endsSo = last instanceof PyObject && last.names.get('exceptions') instanceof PyTuple;
  return endsSo ? text : `${text}${margin}  +------------------------------------\n`;
}

function* notesOf(vm: Vm, error: PyObject): Sys<string> {
  const notes = error.names.get('__notes__');
  let text = '';
  if (notes instanceof PyList) for (const note of notes.items) text += `${yield* str(vm, note)}\n`;
  return text;
}

/** A paragraph a frame. */
export function* frameLines(vm: Vm, trace: readonly TraceLine[]): Sys<string> {
  let text = '';
  let same = 0;
  const sources = new Map<string, readonly string[]>();
  const shown: TraceLine[] = [];
  for (const at of trace)
    if (!isNative(at.file, at.name)) shown.push(...(yield* standIns(vm, at, sources)));
  for (const [i, at] of shown.entries()) {
    const before = shown[i - 1];
    const repeated = before?.file === at.file && before.line === at.line && before.name === at.name;
    same = repeated ? same + 1 : 0;
    if (same < REPEATS) text += yield* oneLine(vm, at, sources);
    const next = shown[i + 1];
    const goesOn = next?.file === at.file && next.line === at.line && next.name === at.name;
    if (same >= REPEATS && !goesOn) {
      const more = same - REPEATS + 1;
      text += `  [Previous line repeated ${more} more time${more === 1 ? '' : 's'}]\n`;
    }
  }
  return text;
}

/** Written in C in CPython, so that no trace tells of it. */
const isNative = (file: string, name: string) =>
  placeInLibrary(file) === 'asyncio.py' && (name === '_step' || name === 'result');

/** The frames that the real library has in place of one of ours. */
function* standIns(
  vm: Vm,
  at: TraceLine,
  sources: Map<string, readonly string[]>,
): Sys<readonly TraceLine[]> {
  const root = /^(.*\/site-packages\/|\/usr\/local\/lib\/python[\d.]+\/)/.exec(at.file)?.[1];
  if (root === undefined || at.text !== undefined) return [at];
  const [code, remark] = (yield* codeAt(vm, at, sources)).split(' #@ ');
  if (remark === '-') return [];
  if (remark === undefined) return sources.get(at.file)?.[0] === '#@ -' ? [] : [at];
  return remark.split(' ;; ').map((each) => {
    const [place = '', text = code!.trim()] = each.split(' | ');
    const [, file, line, name = at.name] = /^(.+):(\d+)(?: (.+))?$/.exec(place)!;
    return { file: file!.startsWith('/') ? file! : root + file!, line: Number(line), name, text };
  });
}

function* codeAt(vm: Vm, at: TraceLine, sources: Map<string, readonly string[]>): Sys<string> {
  if (at.text !== undefined) return at.text;
  return (yield* wholeLine(vm, at, sources)).trim();
}

function* wholeLine(vm: Vm, at: TraceLine, sources: Map<string, readonly string[]>): Sys<string> {
  let source = sources.get(at.file);
  if (!source) sources.set(at.file, (source = yield* sourceOf(vm, at.file)));
  return source[at.line - 1] ?? '';
}

function* oneLine(vm: Vm, at: TraceLine, sources: Map<string, readonly string[]>): Sys<string> {
  const code = yield* codeAt(vm, at, sources);
  const head = `  File "${at.file}", line ${at.line}, in ${at.name}\n`;
  if (code === '') return head;
  if (vm.minor < CARETS_SINCE) return `${head}    ${code}\n`;
  // What stands for a line of the real library has only its text.
  const place = at.text === undefined ? at.place : placeIn(at.text);
  const whole = at.text ?? (yield* wholeLine(vm, at, sources));
  const marks =
    place && place.line === (at.text === undefined ? at.line : 1)
      ? caretsUnder(whole, place, vm.minor)
      : '';
  return `${head}    ${code}\n${marks}`;
}

function* sourceOf(vm: Vm, file: string): Sys<readonly string[]> {
  if (file.startsWith('<')) return [];
  const inLibrary = moduleInLibrary(file);
  if (inLibrary !== undefined) {
    const text = yield* librarySource(vm, inLibrary);
    if (text !== undefined) return text.split('\n');
  }
  return (yield* readIfThere(file))?.split('\n') ?? [];
}

function* lastLine(vm: Vm, error: PyObject): Sys<string> {
  const { type } = error;
  const isBare = type.module === 'builtins' || (type.module === '__main__' && vm.minor >= 11);
  const name = isBare ? type.name : `${type.module}.${type.name}`;
  const at = error.names.get('$at');
  if (at instanceof PyTuple) {
    const [file, line, column, code, end] = at.items as [string, number, number, string, number];
    // There is one caret before 3.10, which is under the token's last character before 3.8.
    const from = vm.minor < 8 ? Math.max(column, end - 1) : column;
    const mark = marked(code, from, vm.minor < 10 ? Math.min(end, from + 1) : end);
    const said = (vm.minor < 11 ? error.names.get('$older') : undefined) ?? error.names.get('msg')!;
    return `  File "${file}", line ${line}\n${mark}${name}: ${yield* str(vm, said)}\n`;
  }
  const text = (yield* str(vm, error)) + (vm.minor < 10 ? '' : suggestion(error));
  return text === '' ? `${name}\n` : `${name}: ${text}\n`;
}

function suggestion({ names, type }: PyObject): string {
  const name = names.get('name');
  const near = names.get('$near');
  if (names.has('$lacked')) return '';
  if (typeof name !== 'string' || names.get('obj') === undefined) {
    const meant = typeof near === 'string' ? `. Did you mean: '${near}'?` : '';
    const module = names.get('$module');
    if (typeof module !== 'string') return meant;
    return `${meant === '' ? '. Did' : `${meant} Or did`} you forget to import '${module}'?`;
  }
  const found = type.name === 'AttributeError' && nearestAttribute(names.get('obj')!, name);
  return typeof found === 'string' ? `. Did you mean: '${found}'?` : '';
}

/** The line with carets under what is wrong. */
function marked(code: string, column: number, end: number): string {
  const shown = code.trimStart();
  if (shown === '') return '';
  if (end < 0) return `    ${shown}\n`;
  const cut = code.length - shown.length;
  const from = Math.max(0, column - cut);
  const carets = Math.max(1, Math.min(end, code.trimEnd().length) - cut - from);
  return `    ${shown}\n    ${' '.repeat(from)}${'^'.repeat(carets)}\n`;
}

export const isError = (error: PyObject): boolean => isSubclass(error.type, EXCEPTION);
