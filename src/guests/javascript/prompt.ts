/** The prompt of `node` on a terminal (`lib/repl.js`): reads an entry, runs it, shows its value. */
import { decodeUtf8 } from '../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { compileText, type Compiled } from './compiler.ts';
import { runLoop } from './event-loop.ts';
import { inspect, newContext } from './inspect/inspect.ts';
import { DEFAULTS } from './inspect/style.ts';
import { defineHidden, get } from './properties.ts';
import { syntaxFault } from './system/modules.ts';
import { printTo } from './system/texts.ts';
import { JsFunction, JsPromise, Thrown, type JsObject } from './values.ts';
import type { Vm } from './vm.ts';

const BREAK = '(To exit, press Ctrl+C again or Ctrl+D or type .exit)\n';
const HELP = `.break    Sometimes you get stuck, this gets you out
.clear    Alias for .break
.editor   Enter editor mode
.exit     Exit the REPL
.help     Print this help message
.load     Load JS from a file into the REPL session
.save     Save all evaluated commands in this REPL session to a file

Press Ctrl+C to abort current expression, Ctrl+D to exit the REPL
`;

export function* prompt(vm: Vm, made: JsObject, version: string): Sys<void> {
  const run = get(vm, made, 'run') as JsObject;
  yield* printTo(vm, 1, `Welcome to Node.js v${version}.\nType ".help" for more information.\n`);
  const given = (yield* vm.call(get(vm, run, 'evaluation'), run, ['<repl>'])) as JsObject;
  for (const [name, value] of given.props) defineHidden(vm.realm.global, name, value as JsObject);
  yield* vm.call(get(vm, run, 'shortcuts'), run, []);
  yield* sys.sigaction('INT', 'catch');
  let text = '';
  let warned = false;
  for (;;) {
    yield* printTo(vm, 1, text === '' ? '> ' : '... ');
    const line = yield* readLine();
    if (line === 'interrupted') {
      if (warned && text === '') return;
      yield* printTo(vm, 1, text === '' ? `\n${BREAK}` : '\n');
      warned = text === '';
      text = '';
      continue;
    }
    warned = false;
    if (line === undefined) {
      yield* printTo(vm, 1, '\n');
      return;
    }
    const command = text === '' ? /^\s*\.(\w+)\s*$/.exec(line)?.[1] : undefined;
    if (command === 'exit') return;
    if (command !== undefined) {
      yield* printTo(
        vm,
        1,
        command === 'help'
          ? HELP
          : command === 'break' || command === 'clear'
            ? ''
            : 'Invalid REPL keyword\n',
      );
      continue;
    }
    text += line;
    if (yield* runEntry(vm, text)) text = '';
  }
}

/** 'interrupted' by ^C; undefined at the end of the input. */
function* readLine(): Sys<string | undefined> {
  const bytes = yield* sys.attempt(sys.read(0), 'EINTR');
  if (bytes instanceof SysError) {
    yield* sys.sigpending();
    return 'interrupted';
  }
  const line = decodeUtf8(bytes);
  return line === '' ? undefined : line;
}

/** An object at the start of a line is a value there, not a block. */
export function compileEntry(text: string, node = Infinity): Compiled {
  const options = { file: 'REPL', isPrompt: true, node, isAsync: /\bawait\b/.test(text) } as const;
  if (/^\s*\{/.test(text) && !/;\s*$/.test(text)) {
    try {
      return compileText(`(${text.trim()}\n)`, options);
    } catch {
      // It was a block after all.
    }
  }
  return compileText(text, options);
}

/** False where the entry needs more lines. */
function* runEntry(vm: Vm, text: string): Sys<boolean> {
  if (text.trim() === '') return true;
  try {
    let compiled: Compiled;
    try {
      compiled = compileEntry(text, vm.node);
    } catch (error) {
      if ((error as { isUnfinished?: boolean }).isUnfinished === true) return false;
      yield* printTo(
        vm,
        1,
        `Uncaught ${String((error as Error).name === 'Error' ? 'SyntaxError' : (error as Error).name)}: ${(error as Error).message}\n`,
      );
      syntaxFault(vm, error);
      return true;
    }
    vm.result = undefined;
    const fn = new JsFunction(vm.realm.protos['Function']!, compiled.code, undefined);
    const made = yield* vm.call(fn, vm.realm.global, []);
    yield* vm.within(runLoop(vm));
    if (made instanceof JsPromise && made.state === 'rejected') throw new Thrown(made.value);
    defineHidden(vm.realm.global, '_', vm.result);
    const context = newContext({ ...DEFAULTS, colors: true });
    yield* printTo(vm, 1, `${yield* inspect(vm, context, vm.result)}\n`);
  } catch (error) {
    const { value } = vm.asThrown(error);
    vm.settle();
    yield* printTo(
      vm,
      1,
      `Uncaught ${yield* inspect(vm, newContext({ ...DEFAULTS, colors: true }), value)}\n`,
    );
  }
  return true;
}
