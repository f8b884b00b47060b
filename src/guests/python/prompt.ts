/** The prompt of `python3` on a terminal: reads an entry, runs it, goes on. */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { readLine } from './builtins.ts';
import { compilePython } from './compiler.ts';
import { Frame } from './frame.ts';
import { syntaxError } from './importing.ts';
import { PySyntaxError } from './lexer.ts';
import { flushOutput, printTo } from './output.ts';
import { parsePython } from './parser.ts';
import { tracebackText } from './traceback.ts';
import { Raised, type PyModule } from './values.ts';
import type { Vm } from './vm.ts';
import type { Code } from './code.ts';

export function* prompt(vm: Vm, main: PyModule, version: string): Sys<void> {
  yield* printTo(
    vm,
    'stderr',
    `Python ${version} (main, Jul 19 2022, 00:40:42) [GCC 11.2.1 20220219] on linux\n` +
      'Type "help", "copyright", "credits" or "license" for more information.\n',
  );
  for (;;) {
    try {
      const code = yield* entry(vm);
      if (code === 'end') {
        yield* printTo(vm, 'stdout', '\n');
        return;
      }
      if (!code) continue;
      vm.push(new Frame(code, main.names, main.names, undefined));
      yield* vm.nest(0);
    } catch (error) {
      vm.frames.length = 0;
      const { value } = vm.asRaised(error);
      if (value.type.name === 'SystemExit') throw new Raised(value);
      yield* flushOutput(vm);
      const text =
        value.type.name === 'KeyboardInterrupt' && value.trace === undefined
          ? '\nKeyboardInterrupt\n'
          : yield* tracebackText(vm, value);
      yield* printTo(vm, 'stderr', text);
    }
  }
}

/** Lines until they make a whole entry. */
function* entry(vm: Vm): Sys<Code | 'end' | undefined> {
  let text = '';
  for (;;) {
    yield* flushOutput(vm);
    yield* sys.write(1, text === '' ? '>>> ' : '... ');
    const line = yield* readLine(vm);
    if (line === '') return text === '' ? 'end' : undefined;
    const blank = line.trim() === '';
    if (text === '' && blank) return undefined;
    text += vm.note(line);
    try {
      const body = parsePython(text, vm.minor);
      const opens = /:\s*(#.*)?$/.test(text.split('\n')[0]!) || text.startsWith('@');
      if (opens && !blank) continue;
      return compilePython(body, '<stdin>', { show: true });
    } catch (error) {
      if (!(error instanceof PySyntaxError)) throw error;
      const block = error.unfinished || error.message.startsWith('expected an indented block');
      if (block && !(blank && text.split('\n').length > 2)) continue;
      throw new Raised(syntaxError(error, '<stdin>', text));
    }
  }
}
