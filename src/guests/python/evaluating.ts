/** `compile`, `eval` and `exec` (`Python/bltinmodule.c`), of texts and of syntax trees. */
import { special } from './attributes.ts';
import { str } from './text.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { plain, typeError, typeOf } from './classes.ts';
import type { Code } from './code.ts';
import { compilePython } from './compiler.ts';
import { compiled, compiledFor, compileValue, frameFor, importModule } from './importing.ts';
import { CODE } from './trace-objects.ts';
import { LiveEntries } from './live-entries.ts';
import { minorFor } from './library-names.ts';
import { parseExpression } from './parser.ts';
import { expressionFrom, statementsFrom } from './tree-reading.ts';
import { PyDict, PyObject, type Keywords, type Names, type Native, type Value } from './values.ts';
import type { Vm } from './vm.ts';

/** `ast.PyCF_ONLY_AST` */
const ONLY_TREE = 1024;

/** What `compile()` answers. A text is compiled for where it runs; a tree as a whole file. */
class Compiled extends PyObject {
  readonly source: string | Code;
  readonly file: string;
  readonly mode: 'eval' | 'exec';

  constructor(source: string | Code, file: string, mode: 'eval' | 'exec') {
    super(CODE);
    this.source = source;
    this.file = file;
    this.mode = mode;
    this.names.set('co_filename', file);
    this.names.set('co_name', '<module>');
    this.names.set('co_firstlineno', 1);
  }

  code(isWhole: boolean): Code {
    const { source } = this;
    return typeof source === 'string' ? compiledFor(this.mode, source, this.file, isWhole) : source;
  }
}

/** Text of a prompt, whose value is printed. */
const shown = (source: string) => `__import__('sys').displayhook((${source.trim()}\n))`;
function isExpression(source: string): boolean {
  try {
    parseExpression(source.trim());
    return true;
  } catch {
    return false;
  }
}

const callersMinor = (vm: Vm) => minorFor(vm.frame.code.file, vm.minor);

function sourceOf(name: string, text: Value | undefined): string {
  const v = plain(text ?? null);
  if (typeof v === 'string') return v;
  if (v instanceof Uint8Array) return decodeUtf8(v);
  throw typeError(`${name}() arg 1 must be a string, bytes or code object`);
}

function* compile(vm: Vm, args: readonly Value[], named: Keywords): Sys<Value> {
  const [given = null, place = null, mode = 'exec', flags = 0] = [
    'source',
    'filename',
    'mode',
    'flags',
  ].map((name, i) => args[i] ?? named.get(name));
  const file = yield* str(vm, place);
  const kind = mode === 'eval' ? 'eval' : 'exec';
  if ((Number(flags) & ONLY_TREE) !== 0)
    return yield* vm.call((yield* importModule(vm, 'ast')).names.get('parse')!, [
      given,
      file,
      mode,
    ]);
  if (given instanceof PyObject && given.inner === undefined && given.names.has('body')) {
    const body = given.names.get('body')!;
    const code = compiled('', file, () =>
      kind === 'eval'
        ? compileValue(expressionFrom(body), file, false)
        : compilePython(statementsFrom(body), file),
    );
    return new Compiled(code, file, kind);
  }
  const source = sourceOf('compile', given);
  const text = vm.note(mode === 'single' && isExpression(source) ? shown(source) : source);
  compiledFor(kind, text, file, true, callersMinor(vm));
  return new Compiled(text, file, kind);
}

/** The names in a dict of the program's own. From now on it shows them: functions that a text makes keep them. */
function namesIn(given: Value, what: string): Names {
  const dict = plain(given);
  if (!(dict instanceof PyDict))
    throw typeError(`${what} must be a dict, not ${typeOf(given).name}`);
  if (dict.entries instanceof LiveEntries) return dict.entries.names;
  const entries = [...dict.entries.values()];
  const names: Names = new Map(
    entries.flatMap(([key, value]) => (typeof key === 'string' ? [[key, value] as const] : [])),
  );
  if (names.size === entries.length) dict.entries = new LiveEntries(names);
  return names;
}

function* evaluate(
  vm: Vm,
  kind: 'eval' | 'exec',
  [given, globals = null, locals = null]: readonly Value[],
  named: Keywords,
): Sys<Value> {
  const { frame } = vm;
  const outer = named.get('globals') ?? globals;
  const inner = named.get('locals') ?? locals;
  const all = outer === null ? frame.globals : namesIn(outer, `${kind}() globals`);
  const isOwn = inner === null && (outer !== null || frame.names === frame.globals);
  // Local names may be any mapping, which is then asked for each.
  const isAsked =
    inner instanceof PyObject &&
    (special(inner, '__missing__') ?? special(inner, '__getitem__')) !== undefined;
  const own =
    inner === null
      ? frame.visible()
      : isAsked && inner.inner === undefined
        ? new Map<string, Value>()
        : namesIn(inner, 'locals');
  const names = isOwn ? all : own;
  const code =
    given instanceof Compiled
      ? given.code(names === all)
      : compiledFor(
          kind,
          vm.note(sourceOf(kind, given)),
          '<string>',
          names === all,
          callersMinor(vm),
        );
  if (code.doc !== null) names.set('__doc__', code.doc);
  const depth = vm.frames.length;
  const made = frameFor(code, all, names);
  if (isAsked) made.mapping = inner;
  vm.push(made);
  try {
    yield* vm.nest(depth);
    return kind === 'eval' ? (names.get('__value__') ?? null) : null;
  } finally {
    names.delete('__value__');
  }
}

export const EVALUATING: Readonly<Record<string, Native>> = {
  compile,
  eval: (vm, args, named) => evaluate(vm, 'eval', args, named),
  exec: (vm, args, named) => evaluate(vm, 'exec', args, named),
};
