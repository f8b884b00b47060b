/** What loads modules needs of the machine: texts compiled to functions, and modules with their names. */
import type { AnyNode, Program } from 'acorn';
import type { Sys } from '../../../linux/kernel/index.ts';
import type { Code } from '../code.ts';
import { compileText } from '../compiler.ts';
import { AbsentName, Fault, NotSimulated } from '../fault.ts';
import { Frame } from '../frame.ts';
import { arrayOf } from '../iteration.ts';
import { oldSyntaxLines } from '../node-lines.ts';
import { newPromise } from '../promises.ts';
import { natives, functionOf, native } from '../realm.ts';
import { boundNames } from '../scopes.ts';
import { JsSyntaxError } from '../syntax-error.ts';
import { TypeScriptError, withoutTypes } from '../typescript.ts';
import {
  Binding,
  JsArray,
  JsFunction,
  JsObject,
  Scope,
  Slot,
  TAIL,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** The program's exception for a text that cannot be read. */
export function syntaxFault(vm: Vm, error: unknown, how?: Value): unknown {
  if (!(error instanceof JsSyntaxError)) return error;
  const { syntax, main, required } = vm.lines;
  const rest = how === 'main' ? main.slice(1) : how === 'required' ? required.slice(1) : [];
  const lines =
    oldSyntaxLines(vm.node, how) ?? (how === undefined ? EVALUATED_SYNTAX : [...syntax, ...rest]);
  return new Fault('SyntaxError', error.message, undefined, {}, lines, error.arrow);
}
/** Of `node -e`. */
const EVALUATED_SYNTAX: readonly string[] = Object.freeze([
  'new Script (node:vm:93:7)',
  'createScript (node:vm:248:10)',
  'Object.runInThisContext (node:vm:296:10)',
  'node:internal/process/execution:83:21',
  '[eval]-wrapper:6:24',
  'runScript (node:internal/process/execution:82:62)',
  'evalScript (node:internal/process/execution:104:10)',
  'node:internal/main/eval_string:50:3',
]);

/** Code of Node's library by its text, which is the same for all programs; two texts may have one name. */
const LIBRARY_CODE = new Map<string, Code>();
export function libraryCode(text: string, file: string, params: readonly string[]): Code {
  const found = LIBRARY_CODE.get(text);
  if (found) return found;
  const { code } = compileText(text, { file, params, isLibrary: true });
  LIBRARY_CODE.set(text, code);
  return code;
}

const nameOf = (node: AnyNode): string =>
  node.type === 'Identifier' ? node.name : String((node as { value?: unknown }).value);

/** Export by name: the variable that it shows. */
function localExports(program: Program): Map<string, string> {
  const found = new Map<string, string>();
  for (const node of program.body) {
    if (node.type === 'ExportDefaultDeclaration') found.set('default', '\0default');
    if (node.type !== 'ExportNamedDeclaration' || node.source) continue;
    for (const each of node.specifiers) found.set(nameOf(each.exported), nameOf(each.local));
    const { declaration } = node;
    if (declaration?.type === 'VariableDeclaration') {
      for (const each of declaration.declarations)
        for (const name of boundNames(each.id)) found.set(name, name);
    } else if (declaration?.id) found.set(declaration.id.name, declaration.id.name);
  }
  return found;
}

/** Modules that this one asks for: [specifier, kind, names...]. */
function requests(vm: Vm, program: Program): Value[] {
  const list: Value[] = [];
  for (const node of program.body) {
    if (node.type === 'ImportDeclaration') {
      const names = node.specifiers.flatMap((each) =>
        each.type === 'ImportSpecifier'
          ? [nameOf(each.imported)]
          : each.type === 'ImportDefaultSpecifier'
            ? ['default']
            : [],
      );
      list.push(arrayOf(vm, [node.source.value as string, 'import', ...names]));
    } else if (node.type === 'ExportAllDeclaration') {
      const as = node.exported ? nameOf(node.exported) : null;
      list.push(arrayOf(vm, [node.source.value as string, 'all', as]));
    } else if (node.type === 'ExportNamedDeclaration' && node.source) {
      const names = node.specifiers.flatMap((each) => [nameOf(each.local), nameOf(each.exported)]);
      list.push(arrayOf(vm, [node.source.value as string, 'from', ...names]));
    }
  }
  return list;
}

/** Runs the body of a module; answers a promise, since it may wait at its top. */
const EVALUATE = native('evaluate', 0, (vm, _self, _args, _new, fn) => {
  const [body, scopeHolder] = fn.held as unknown as [JsFunction, ScopeHolder];
  const frame = new Frame(body.code, scopeHolder.held, undefined, body, []);
  frame.promise = newPromise(vm);
  frame.silent = true;
  frame.below = vm.lines.module;
  vm.frame.stack.push(frame.promise);
  vm.push(frame);
  return TAIL;
});
class ScopeHolder extends JsObject {
  readonly held: Scope;

  constructor(held: Scope) {
    super(null);
    this.held = held;
  }
}

/** Names of a module that show what its variables hold at any time. */
function namespaceOf(exports: ReadonlyMap<string, string>, scope: Scope): JsObject {
  const made = new JsObject(null);
  for (const name of [...exports.keys()].sort())
    made.props.set(name, new Binding(scope, scope.names.indexOf(exports.get(name)!)));
  made.props.set(
    Symbol.toStringTag,
    new Slot('Module', undefined, undefined, false, false, false, false),
  );
  return made;
}

export const MODULES = natives(
  {
    /** A function with these parameters and this text as its body. */
    compile: (vm, _self, [text, file, params, isLibrary, how]) => {
      const names = params instanceof JsArray ? (params.items as string[]) : [];
      try {
        const code =
          isLibrary === true
            ? libraryCode(text as string, file as string, names)
            : compileText(text as string, { file: file as string, params: names, node: vm.node })
                .code;
        return new JsFunction(vm.realm.protos['Function']!, code, undefined);
      } catch (error) {
        throw syntaxFault(vm, error, how);
      }
    },
    /** { requests, namespace, evaluate, link(i, namespace) } */
    module: (vm, _self, [text, file]) => {
      let compiled;
      try {
        compiled = compileText(text as string, {
          file: file as string,
          isModule: true,
          node: vm.node,
        });
      } catch (error) {
        throw syntaxFault(vm, error);
      }
      const { code, program } = compiled;
      const { template } = code;
      const scope = new Scope(template.values.slice() as Value[], undefined, template.names);
      const holder = new ScopeHolder(scope);
      const body = new JsFunction(vm.realm.protos['Function']!, code, undefined);
      const made = new JsObject(vm.realm.protos['Object']!);
      made.props.set('requests', arrayOf(vm, requests(vm, program)));
      made.props.set('namespace', namespaceOf(localExports(program), scope));
      made.props.set('evaluate', functionOf(vm, EVALUATE, [body, holder]));
      made.props.set('link', functionOf(vm, LINK, [holder]));
      return made;
    },
    typescript: (_vm, _self, [text, file, isCommon]) => {
      try {
        return withoutTypes(text as string, file as string, {
          isCommon: isCommon === true,
          jsx: 'automatic',
        });
      } catch (error) {
        if (!(error instanceof TypeScriptError)) throw error;
        const { message, line, column } = error;
        throw new Fault('SyntaxError', `${file as string}:${line}:${column} - ${message}`);
      }
    },
    absent: (_vm, _self, [name]) => {
      throw new AbsentName(name as string);
    },
    notSimulated: (_vm, _self, [what]) => {
      throw new NotSimulated(String(what as string));
    },
  },
  {
    *property(vm, _self, [o, name]): Sys<Value> {
      return yield* vm.get(o, name as string);
    },
  },
);
const LINK = native('link', 2, (_vm, _self, [index, namespace], _new, fn) => {
  const { held: scope } = fn.held[0] as ScopeHolder;
  scope.vars[scope.names.indexOf(`\0module${Number(index)}`)] = namespace;
  return undefined;
});
