/**
 * JavaScript's text to code for the machine in vm.ts. The text is read by acorn; its complaints are put
 * into V8's words in syntax-error.ts.
 */
import type { AnyNode, Function as FunctionNode, Program } from 'acorn';
import { Unit, type Parts, type Text } from './assembler.ts';
import { classValue } from './classes.ts';
import { makeSource, type Code, type FunctionKind, type Source } from './code.ts';
import { expression } from './expressions.ts';
import { bind } from './patterns.ts';
import { analyse, type Names, type VariableKind } from './scopes.ts';
import { hoist, statement } from './statements.ts';
import { parseText } from './syntax-error.ts';

const isStrict = (statements: readonly AnyNode[]) =>
  statements.some((each) => each.type === 'ExpressionStatement' && each.directive === 'use strict');

function functionCode(u: Unit, found: AnyNode, name: string, kind?: FunctionKind): Code {
  const node = found as FunctionNode;
  const isArrow = found.type === 'ArrowFunctionExpression';
  const body = node.body.type === 'BlockStatement' ? node.body.body : undefined;
  const strict = u.strict || kind === 'constructor' || (body !== undefined && isStrict(body));
  const inner = new Unit(
    u.text,
    u.names,
    kind ?? (isArrow ? 'arrow' : 'function'),
    node['async'],
    node.generator,
    strict,
  );
  const declared = u.text.declared.get(found)!;
  const simple = node.params.every((param) => param.type === 'Identifier');
  if (simple)
    for (const param of node.params) inner.names.declare((param as { name: string }).name, 'var');
  for (const [each, variable] of declared.names)
    if (!inner.names.known.has(each)) inner.names.declare(each, variable);
  inner.at(found);
  if (declared.usesArguments) {
    inner.names.declare('arguments', 'var');
    inner.emit('ARGUMENTS');
    inner.store('arguments', true);
  }
  if (found.type === 'FunctionExpression' && node.id && !declared.names.has(node.id.name)) {
    inner.names.declare(node.id.name, 'var');
    inner.emit('CALLEE');
    inner.store(node.id.name, true);
  }
  if (!simple) {
    node.params.forEach((param, i) => {
      const isRest = param.type === 'RestElement';
      inner.emit('ARGUMENTS', Object.freeze([i, isRest]));
      bind(inner, isRest ? param.argument : param, true);
    });
  }
  if (body) {
    hoist(inner, body);
    for (const each of body) statement(inner, each);
    inner.place = found.end - 1;
    inner.emit('CONST', undefined);
  } else expression(inner, node.body as AnyNode);
  inner.emit('RETURN');
  const plain = node.params.findIndex((param) => param.type !== 'Identifier');
  const start = kind === 'method' ? { ...found, start: found.start } : found;
  const length = plain < 0 ? node.params.length : plain;
  return inner.finish(name, length, simple ? length : 0, start as AnyNode);
}

const PARTS: Parts = { expression, statement, functionCode, classValue };

export interface Compiled {
  readonly code: Code;
  readonly program: Program;
}
export interface CompileOptions {
  readonly file: string;
  readonly isModule?: boolean;
  readonly isLibrary?: boolean;
  /** Names that the text is given: `exports`, `require`... */
  readonly params?: readonly string[];
  /** What it declares at its top stays global, and it answers the value of its last statement. */
  readonly isPrompt?: boolean;
  /** What it sees besides: the variables around a call of `eval`. */
  readonly names?: Names;
  /** `await` is allowed at its top. */
  readonly isAsync?: boolean;
  /** The version of Node whose syntax it may use, as a `versionNumber`. */
  readonly node?: number;
}

function read(source: Source, options: CompileOptions): Text & { program: Program } {
  const isModule = options.isModule ?? false;
  const program = parseText(
    source,
    {
      // For import attributes.
      ecmaVersion: (options.node ?? Infinity) >= 1820 ? 2025 : 2023,
      sourceType: isModule ? 'module' : 'script',
      allowReturnOutsideFunction: !isModule && options.isPrompt !== true,
      allowAwaitOutsideFunction: isModule || options.isAsync === true,
      allowHashBang: true,
    },
    options.node,
  );
  return { source, declared: analyse(program), parts: PARTS, program };
}

/** `var` in a text for `eval` is seen around it, as all is that the prompt declares. */
const isLocal = ({ isPrompt, names }: CompileOptions, kind: VariableKind) =>
  isPrompt !== true || (names !== undefined && kind !== 'var');

/** A whole text, as the body of a function. */
export function compileText(text: string, options: CompileOptions): Compiled {
  const source = makeSource(options.file, text, options.isLibrary);
  const found = read(source, options);
  const { program } = found;
  const isModule = options.isModule ?? false;
  const strict = isModule || isStrict(program.body);
  const unit = new Unit(
    found,
    options.names,
    'function',
    isModule || options.isAsync === true,
    false,
    strict,
  );
  const params = options.params ?? [];
  for (const name of params) unit.names.declare(name, 'var');
  unit.keepsResults = options.isPrompt ?? false;
  // A module of Node's old kind is the body of a function.
  if (params.length > 0 && found.declared.get(program)!.usesArguments) {
    unit.names.declare('arguments', 'var');
    unit.emit('ARGUMENTS');
    unit.store('arguments', true);
  }
  if (isModule) imports(unit, program);
  for (const [name, kind] of found.declared.get(program)!.names)
    if (isLocal(options, kind) && !unit.names.known.has(name)) unit.names.declare(name, kind);
  hoist(unit, program.body);
  for (const each of program.body) statement(unit, each);
  unit.emit('CONST', undefined);
  unit.emit('RETURN');
  return { code: unit.finish('', params.length, params.length, program), program };
}

/** Imported names stand for properties of the other modules, which lie in hidden variables. */
function imports(unit: Unit, program: Program): void {
  let count = 0;
  for (const node of program.body) {
    if (node.type !== 'ImportDeclaration') continue;
    const module = unit.names.declare(`\0module${count++}`, 'var');
    for (const each of node.specifiers) {
      const from =
        each.type === 'ImportDefaultSpecifier'
          ? 'default'
          : each.type === 'ImportNamespaceSpecifier'
            ? '*'
            : each.imported.type === 'Identifier'
              ? each.imported.name
              : String(each.imported.value);
      unit.names.known.set(each.local.name, { ...module, kind: 'import', from });
    }
  }
  unit.names.declare('\0default', 'let');
}
