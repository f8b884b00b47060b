/** Texts become programs: files of the machine, those of the library, and what `eval` is given. */
import type { Sys } from '../../linux/kernel/index.ts';
import { isReal } from './absent.ts';
import { BadSyntax } from './errors.ts';
import type { Interpreter } from './interpreter.ts';
import { natives } from './natives/table.ts';
import { parse } from './syntax/parser.ts';
import type { Scope } from './syntax/scanner.ts';
import type { Node } from './syntax/tree.ts';
import TEXTS from './texts.json' with { type: 'json' };
import { isLibraryFile, type Frame, type Value, type Variables } from './values.ts';

const LIBRARY: ReadonlyMap<string, string> = new Map(Object.entries(TEXTS));
/** Frozen, and the same for all machines. */
const parsed = new Map<string, Node>();

const scopeOf = ({ values, outer }: Variables): Scope => ({
  names: new Set(values.keys()),
  outer: outer && scopeOf(outer),
});

function treeOf(ruby: Interpreter, text: string, file: string, scope: Scope): Node {
  try {
    return parse(text, file, scope);
  } catch (error) {
    if (!(error instanceof BadSyntax)) throw error;
    return ruby.fail('SyntaxError', `${file}:${error.line}: ${error.message}`);
  }
}

export function evalIn(ruby: Interpreter, frame: Frame, text: string, file: string): Sys<Value> {
  return ruby.runIn({ ...frame, file }, treeOf(ruby, text, file, scopeOf(frame.variables)));
}

/** False where the library has no such file. */
export function* loadLibrary(ruby: Interpreter, name: string): Sys<boolean> {
  const text = LIBRARY.get(`library/${name}.rb`);
  if (text === undefined) return false;
  // A file in a folder is part of the interpreter or of a gem.
  const us = ruby.importBill.add(name, name.includes('/'));
  if (yield* ruby.pace.spend(us)) yield* ruby.takeSignals();
  const frame = ruby.frameOf(ruby.main, `<library>/${name}.rb`, 'require');
  if (!parsed.has(name)) parsed.set(name, treeOf(ruby, text, frame.file, scopeOf(frame.variables)));
  yield* ruby.runIn(frame, parsed.get(name)!);
  return true;
}

export const LOADING = natives<Value>('Kernel', {
  __library: (_, [name], ruby) => loadLibrary(ruby, ruby.string(name)),
  '__in_library?': (_, [name], ruby) => LIBRARY.has(`library/${ruby.string(name)}.rb`),
  '__real?': (_, [owner, name], ruby) => isReal(ruby.string(owner), ruby.name(name)),
  __run: (_, [text, file, label], ruby) =>
    evalIn(
      ruby,
      ruby.frameOf(ruby.main, ruby.string(file), ruby.string(label)),
      ruby.string(text),
      ruby.string(file),
    ),
  __check: (_, [text, file], ruby) =>
    void treeOf(ruby, ruby.string(text), ruby.string(file), { names: new Set(), outer: undefined }),
  /** The file of the program that has called the library. */
  __calling_file: (_, __, ruby) =>
    ruby.text(ruby.stack.findLast(({ file }) => !isLibraryFile(file))?.file ?? '.'),
});
