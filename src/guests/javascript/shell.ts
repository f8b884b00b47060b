/**
 * Shells of other programs whose language is JavaScript: mongosh. They bring functions and a way to show values.
 */
import type { ProcessStart, Sys } from '../../linux/kernel/index.ts';
import { installLanguage } from './builtins/index.ts';
import { Exit, runLoop } from './event-loop.ts';
import { boot, runLibrary } from './node.ts';
import { nodeLines } from './node-lines.ts';
import { NO_OPTIONS } from './options.ts';
import { compileEntry } from './prompt.ts';
import { defineHidden, get } from './properties.ts';
import { functionOf, natives } from './realm.ts';
import { syntaxFault } from './system/modules.ts';
import { printTo } from './system/texts.ts';
import { JsFunction, JsObject, JsPromise, Thrown, type Value } from './values.ts';
import { Vm } from './vm.ts';

const NODE = '20.9.0';
const FD = 'shell';

/** Sends a line to the server that the shell talks to, and waits for one. */
export type Ask = (fd: number, text: string) => Sys<string>;

export type Entry =
  | { readonly kind: 'shown' | 'failed'; readonly text: string }
  | { readonly kind: 'open' }
  | { readonly kind: 'over'; readonly code: number };

export class Shell {
  private readonly vm: Vm;
  private readonly made: JsObject;

  private constructor(vm: Vm, made: JsObject) {
    this.vm = vm;
    this.made = made;
  }

  /** `source` answers `{ shown, failed }`, which make texts of values. */
  static *open(
    env: ProcessStart['env'],
    source: string,
    facts: Readonly<Record<string, string>>,
    fd: number,
    ask: Ask,
  ): Sys<Shell> {
    const vm = new Vm();
    vm.lines = nodeLines(NODE);
    vm.held.set('version', NODE);
    vm.held.set(FD, fd);
    installLanguage(vm);
    const options = NO_OPTIONS;
    const parts = yield* boot(vm, options, env, NODE);
    const run = get(vm, parts, 'run') as JsObject;
    const given = (yield* vm.call(get(vm, run, 'evaluation'), run, ['mongosh'])) as JsObject;
    for (const [name, value] of given.props) defineHidden(vm.realm.global, name, value as JsObject);
    const own = new JsObject(vm.realm.protos['Object']!);
    for (const [name, value] of Object.entries(facts)) own.props.set(name, value);
    const works = natives(
      {},
      {
        *'ask/1'(machine, _self, [text]) {
          return yield* ask(Number(machine.held.get(FD)), String(text as string));
        },
        *'print/1'(machine, _self, [text]) {
          yield* printTo(machine, 1, String(text as string));
          return undefined;
        },
      },
    );
    for (const each of works) own.props.set(each.name, functionOf(vm, each));
    const made = yield* runLibrary(vm, 'mongosh', source, { $: own });
    return new Shell(vm, made as JsObject);
  }

  /** What one of the functions of `source` says. */
  *text(name: string, value: Value): Sys<string> {
    return String(
      (yield* this.vm.call(get(this.vm, this.made, name), undefined, [value])) as string,
    );
  }

  *run(text: string): Sys<Entry> {
    const { vm } = this;
    try {
      let compiled;
      try {
        compiled = compileEntry(text);
      } catch (error) {
        if ((error as { isUnfinished?: boolean }).isUnfinished === true) return { kind: 'open' };
        syntaxFault(vm, error);
        return { kind: 'failed', text: `SyntaxError: ${(error as Error).message}` };
      }
      vm.result = undefined;
      const fn = new JsFunction(vm.realm.protos['Function']!, compiled.code, undefined);
      const made = yield* vm.call(fn, vm.realm.global, []);
      yield* vm.within(runLoop(vm));
      if (made instanceof JsPromise && made.state === 'rejected') throw new Thrown(made.value);
      return { kind: 'shown', text: yield* this.text('shown', vm.result) };
    } catch (error) {
      if (error instanceof Exit) return { kind: 'over', code: error.code };
      const { value } = vm.asThrown(error);
      vm.settle();
      return { kind: 'failed', text: yield* this.text('failed', value) };
    }
  }
}
