/**
 * Which names a text declares where, and which of them functions inside hold on to. A block gets
 * variables of its own at run time only where that can be seen: in a loop, held by a function. All
 * others share those of their function.
 */
import type { AnyNode, Pattern } from 'acorn';
import { Nesting } from '../../lib/base/index.ts';
import { tooDeep } from './fault.ts';
import { HOLE, type Scope } from './values.ts';

export type VariableKind = 'var' | 'let' | 'const' | 'import';

/** Nodes within nodes, which the compiler goes down with calls of its own: `a.b().c()` is five. */
const DEPTH_MAX = 1000;

/** What a node that opens a scope declares. */
export interface Declared {
  readonly names: Map<string, VariableKind>;
  /** Needs variables of its own, each time that it is entered. */
  isolated: boolean;
  usesArguments: boolean;
}

const FUNCTIONS = new Set(['FunctionDeclaration', 'FunctionExpression', 'ArrowFunctionExpression']);
const LOOPS = new Set([
  'ForStatement',
  'ForInStatement',
  'ForOfStatement',
  'WhileStatement',
  'DoWhileStatement',
]);
const BLOCKS = new Set([
  ...LOOPS,
  'BlockStatement',
  'SwitchStatement',
  'CatchClause',
  'StaticBlock',
  'ClassDeclaration',
  'ClassExpression',
]);

export function* childrenOf(node: AnyNode): Generator<AnyNode> {
  for (const value of Object.values(node) as unknown[]) {
    if (typeof value !== 'object' || value === null) continue;
    if (Array.isArray(value)) {
      for (const each of value as (AnyNode | null)[]) if (each) yield each;
    } else if (typeof (value as { type?: unknown }).type === 'string') yield value as AnyNode;
  }
}

/** The names that a pattern binds. */
export function* boundNames(pattern: Pattern | null): Generator<string> {
  switch (pattern?.type) {
    case 'Identifier':
      yield pattern.name;
      break;
    case 'ObjectPattern':
      for (const each of pattern.properties)
        yield* boundNames(each.type === 'RestElement' ? each.argument : each.value);
      break;
    case 'ArrayPattern':
      for (const each of pattern.elements) yield* boundNames(each);
      break;
    case 'AssignmentPattern':
      yield* boundNames(pattern.left);
      break;
    case 'RestElement':
      yield* boundNames(pattern.argument);
      break;
    default:
  }
}

/** `var` and, at the top of a function, its functions; not those of functions inside. */
function addVars(node: AnyNode, names: Map<string, VariableKind>): void {
  if (node.type === 'VariableDeclaration' && node.kind === 'var')
    for (const each of node.declarations)
      for (const name of boundNames(each.id)) if (!names.has(name)) names.set(name, 'var');
  // A function in a block is seen in all of its function, too.
  if (node.type === 'FunctionDeclaration' && node.id && !names.has(node.id.name))
    names.set(node.id.name, 'var');
  if (FUNCTIONS.has(node.type) || node.type === 'ClassBody' || node.type.endsWith('Expression'))
    return;
  for (const child of childrenOf(node)) addVars(child, names);
}

export function addLexical(statements: readonly AnyNode[], names: Map<string, VariableKind>): void {
  for (const each of statements) {
    const node =
      (each.type === 'ExportNamedDeclaration' || each.type === 'ExportDefaultDeclaration') &&
      each.declaration
        ? (each.declaration as AnyNode)
        : each;
    if (node.type === 'VariableDeclaration' && node.kind !== 'var') {
      for (const one of node.declarations)
        for (const name of boundNames(one.id))
          names.set(name, node.kind === 'const' ? 'const' : 'let');
    } else if (node.type === 'ClassDeclaration' && node.id) names.set(node.id.name, 'let');
    else if (node.type === 'FunctionDeclaration' && node.id) names.set(node.id.name, 'var');
  }
}

function declaredBy(node: AnyNode): Declared {
  const names = new Map<string, VariableKind>();
  const found: Declared = { names, isolated: false, usesArguments: false };
  if (node.type === 'Program') {
    for (const each of node.body) addVars(each, names);
    addLexical(node.body, names);
  } else if (
    node.type === 'FunctionDeclaration' ||
    node.type === 'FunctionExpression' ||
    node.type === 'ArrowFunctionExpression'
  ) {
    for (const param of node.params) for (const name of boundNames(param)) names.set(name, 'var');
    if (node.body.type === 'BlockStatement') {
      for (const each of node.body.body) addVars(each, names);
      addLexical(node.body.body, names);
    }
  } else if (node.type === 'BlockStatement' || node.type === 'StaticBlock') {
    if (node.type === 'StaticBlock') for (const each of node.body) addVars(each, names);
    addLexical(node.body, names);
  } else if (node.type === 'ForStatement') {
    if (node.init) addLexical([node.init], names);
  } else if (node.type === 'ForInStatement' || node.type === 'ForOfStatement')
    addLexical([node.left], names);
  else if (node.type === 'SwitchStatement')
    addLexical(
      node.cases.flatMap((each) => each.consequent),
      names,
    );
  else if (node.type === 'CatchClause')
    for (const name of boundNames(node.param ?? null)) names.set(name, 'let');
  else if (node.type === 'ClassDeclaration' || node.type === 'ClassExpression')
    if (node.id) names.set(node.id.name, 'const');
  return found;
}

interface Place {
  readonly declared: Declared;
  /** Number of the function around it. */
  readonly depth: number;
  readonly inLoop: boolean;
  readonly outer: Place | undefined;
  readonly ownsArguments: boolean;
}

/** What a text that is run by `eval` may name has to be found by its name, so each block has its own. */
function seenByEval(from: Place | undefined): void {
  for (let place = from; place; place = place.outer) place.declared.isolated = true;
}

/** Looks through a whole text. */
export function analyse(program: AnyNode): ReadonlyMap<AnyNode, Declared> {
  const found = new Map<AnyNode, Declared>();
  const nesting = new Nesting(DEPTH_MAX, tooDeep);
  const visit = (from: AnyNode, outer: Place | undefined, inLoop: boolean, depth: number): void => {
    let node = from;
    for (; node.type === 'BinaryExpression'; node = node.left)
      visit(node.right, outer, inLoop, depth);
    if (node.type === 'Identifier') {
      use(node.name, outer, depth);
      return;
    }
    nesting.enter();
    if (node.type === 'CallExpression' && isEval(node.callee)) seenByEval(outer);
    const isFunction = FUNCTIONS.has(node.type) || node.type === 'Program';
    const isBody = node.type === 'ClassBody';
    let place = outer;
    const loop = LOOPS.has(node.type) || (inLoop && !isFunction);
    const level = depth + (isFunction || isBody ? 1 : 0);
    if (isFunction || BLOCKS.has(node.type)) {
      const declared = declaredBy(node);
      found.set(node, declared);
      const ownsArguments = isFunction && node.type !== 'ArrowFunctionExpression';
      place = { declared, depth: level, inLoop: loop, outer, ownsArguments };
    }
    for (const child of childrenOf(node)) {
      // A function's block declares nothing of its own.
      if (isFunction && child.type === 'BlockStatement' && 'body' in node && node.body === child) {
        found.set(child, NOTHING);
        for (const each of childrenOf(child)) visit(each, place, false, level);
      } else visit(child, place, loop, level);
    }
    nesting.leave();
  };
  visit(program, undefined, false, 0);
  return found;
}
const isEval = (node: AnyNode) => node.type === 'Identifier' && node.name === 'eval';
const NO_OBJECTS: readonly Variable[] = Object.freeze([]);
const NOTHING: Declared = { names: new Map(), isolated: false, usesArguments: false };

function use(name: string, from: Place | undefined, depth: number): void {
  for (let place = from; place; place = place.outer) {
    if (place.declared.names.has(name)) {
      if (place.depth < depth && place.inLoop) place.declared.isolated = true;
      return;
    }
    if (name === 'arguments' && place.ownsArguments) {
      place.declared.usesArguments = true;
      return;
    }
  }
}

/** Variables that exist together at run time. */
export class Variables {
  readonly outer: Variables | undefined;
  readonly values: unknown[] = [];
  readonly names: string[] = [];
  constructor(outer: Variables | undefined) {
    this.outer = outer;
  }

  add(name: string, kind: VariableKind): number {
    this.names.push(name);
    this.values.push(kind === 'var' ? undefined : HOLE);
    return this.names.length - 1;
  }
}
export interface Variable {
  readonly at: number;
  readonly kind: VariableKind;
  readonly home: Variables;
  /** Of an import: the name in the other module. */
  readonly from?: string;
}
/** The variable that holds the object of a `with`. */
export const WITH = '\0with';

/** Names as they are seen from a place in the text. */
export class Names {
  readonly variables: Variables;
  readonly outer: Names | undefined;
  readonly known = new Map<string, Variable>();
  private inWith: boolean;
  constructor(variables: Variables, outer: Names | undefined) {
    this.variables = variables;
    this.outer = outer;
    this.inWith = outer?.inWith ?? false;
  }

  declare(name: string, kind: VariableKind, from?: string): Variable {
    const at = this.variables.add(name, kind);
    const made = { at, kind, home: this.variables, ...(from === undefined ? {} : { from }) };
    this.known.set(name, made);
    if (name === WITH) this.inWith = true;
    return made;
  }

  /** Objects of `with` that are asked for a name before any variable of that name, innermost first. */
  objectsBefore(name: string): readonly Variable[] {
    if (!this.inWith || this.known.has(name)) return NO_OBJECTS;
    const own = this.known.get(WITH);
    const others = this.outer?.objectsBefore(name) ?? NO_OBJECTS;
    return own ? [own, ...others] : others;
  }

  find(name: string): Variable | undefined {
    return this.known.get(name) ?? this.outer?.find(name);
  }

  /** How many sets of variables lie between here and that one. */
  hops(home: Variables): number {
    let count = 0;
    for (let at: Variables | undefined = this.variables; at && at !== home; at = at.outer) count++;
    return count;
  }
}

/** What code that runs in these variables sees, for a text that it gives to `eval`. */
export function namesOf(scope: Scope): Names {
  const outer = scope.outer && namesOf(scope.outer);
  const names = new Names(new Variables(outer?.variables), outer);
  for (const name of scope.names) names.declare(name, 'let');
  return names;
}
