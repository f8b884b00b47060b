/** Expressions to instructions. Each leaves one value on the stack. */
import { wordTable } from '../../lib/base/index.ts';
import type {
  AnyNode,
  ArrayExpression,
  AssignmentExpression,
  BinaryExpression,
  CallExpression,
  Expression,
  MemberExpression,
  NewExpression,
  ObjectExpression,
  Super,
  TemplateLiteral,
  UpdateExpression,
} from 'acorn';
import { Label, type Unit } from './assembler.ts';
import { bind } from './patterns.ts';
import type { OpName } from './code.ts';
import { PRIVATE } from './keys.ts';

type Compile<T> = (u: Unit, node: T, name: string) => void;
const visit = (u: Unit, node: AnyNode, name?: string) => u.text.parts.expression(u, node, name);

/** V8 sees a plain name in the place of what it stands directly in. */
export function visitIn(u: Unit, node: AnyNode, outer: AnyNode, name?: string): void {
  if (node.type !== 'Identifier' || node.name === 'undefined') {
    visit(u, node, name);
    return;
  }
  u.at(outer);
  u.load(node.name);
}

/** An expression as V8 quotes it in "x is not a function". */
export function quoted(node: AnyNode): string {
  switch (node.type) {
    case 'Identifier':
      return node.name;
    case 'ThisExpression':
      return 'this';
    case 'Super':
      return '(intermediate value)';
    case 'Literal':
      return typeof node.value === 'string' ? `"${node.value}"` : (node.raw ?? 'null');
    case 'ChainExpression':
      return quoted(node.expression);
    case 'CallExpression':
      return `${quoted(node.callee)}(...)`;
    case 'MemberExpression': {
      const { object, property, computed } = node;
      const dot = node.optional ? '?.' : '';
      if (property.type === 'PrivateIdentifier') return `${quoted(object)}.#${property.name}`;
      if (!computed && property.type === 'Identifier')
        return `${quoted(object)}${dot || '.'}${property.name}`;
      if (property.type === 'Literal' && typeof property.value === 'string')
        return `${quoted(object)}${dot || '.'}${property.value}`;
      return `${quoted(object)}${dot}[${quoted(property)}]`;
    }
    case 'ArrayExpression':
      return `[${node.elements.map((each) => (each ? quoted(each) : '')).join(',')}]`;
    default:
      return '(intermediate value)';
  }
}

/** Name of a property that is written out; undefined where it is computed. */
export function fixedKey(key: AnyNode, computed: boolean): string | undefined {
  if (key.type === 'PrivateIdentifier') return PRIVATE + key.name;
  if (key.type === 'Identifier' && !computed) return key.name;
  if (key.type !== 'Literal') return undefined;
  if (typeof key.value === 'string') return key.value;
  return typeof key.value === 'number' && !computed ? String(key.value) : undefined;
}

/** object -> (object key) for what follows; answers the fixed key. */
function target(u: Unit, node: MemberExpression): string | undefined {
  if (node.object.type === 'Super') u.emit('THIS');
  else visit(u, node.object);
  const key = fixedKey(node.property, node.computed);
  if (key === undefined) visit(u, node.property);
  return key;
}

/** Where V8 says that a property was read: at its name, or at the bracket. */
function readAt(u: Unit, node: MemberExpression): void {
  const { property, computed, object } = node;
  if (computed && !(property.type === 'Literal' && typeof property.value === 'string'))
    u.atSign('[', object);
  else u.at(property);
}

/** A call is at its name, or else at its parenthesis. */
function callAt(u: Unit, node: Expression | Super): void {
  const { text } = u.text.source;
  const isName = node.type === 'Identifier' || (node.type === 'MemberExpression' && !node.computed);
  if (isName && text[node.start - 1] !== '(')
    u.at(node.type === 'Identifier' ? node : node.property);
  else u.atSign('(', node);
}

function member(u: Unit, node: MemberExpression): void {
  if (node.object.type === 'Super') {
    const key = target(u, node);
    if (key !== undefined) u.emit('CONST', key);
    u.emit('SUPER_GET');
    return;
  }
  visit(u, node.object);
  if (node.optional) u.emit('JUMP_NULLISH', [chainEnd(u), 1]);
  const key = fixedKey(node.property, node.computed);
  if (key === undefined) visit(u, node.property);
  readAt(u, node);
  if (key === undefined) u.emit('GET_ITEM');
  else u.emit('GET', key);
}

/** Ends of the optional chains that are being compiled, by unit. */
const CHAINS = new WeakMap<Unit, Label[]>();
function chainEnd(u: Unit): Label {
  return CHAINS.get(u)!.at(-1)!;
}

function chain(u: Unit, inner: Expression): void {
  const ends = CHAINS.get(u) ?? [];
  CHAINS.set(u, ends);
  const end = new Label();
  ends.push(end);
  visit(u, inner);
  ends.pop();
  u.mark(end);
}

/** Leaves `this` and the function. */
function callee(u: Unit, node: Expression | Super): void {
  if (node.type === 'MemberExpression' && node.object.type !== 'Super') {
    visit(u, node.object);
    if (node.optional) u.emit('JUMP_NULLISH', [chainEnd(u), 1]);
    const key = fixedKey(node.property, node.computed);
    if (key === undefined) visit(u, node.property);
    readAt(u, node);
    if (key === undefined) u.emit('GET_ITEM_METHOD');
    else u.emit('GET_METHOD', key);
    return;
  }
  if (node.type === 'MemberExpression') {
    u.emit('THIS');
    member(u, node);
    return;
  }
  const end = new Label();
  if (node.type === 'Identifier') u.askObjects(node.name, end, 'method');
  u.emit('CONST', undefined);
  visit(u, node);
  u.mark(end);
}

/** Arguments on the stack, or in an array where some are spread. True in that case. */
function given(u: Unit, args: CallExpression['arguments']): boolean {
  if (!args.some((arg) => arg.type === 'SpreadElement')) {
    for (const arg of args) visit(u, arg);
    return false;
  }
  elements(u, args, '...');
  return true;
}

function elements(u: Unit, items: ArrayExpression['elements'], dots = ''): void {
  const plain = items.findIndex((item) => item === null || item.type === 'SpreadElement');
  const first = plain < 0 ? items.length : plain;
  for (const item of items.slice(0, first)) visit(u, item!);
  u.emit('ARRAY', first);
  for (const item of items.slice(first)) {
    if (item === null) u.emit('HOLE');
    else if (item.type === 'SpreadElement') {
      visit(u, item.argument);
      u.at(item.argument);
      u.emit('SPREAD', dots + quoted(item.argument));
    } else {
      visit(u, item);
      u.emit('APPEND');
    }
  }
}

function call(u: Unit, node: CallExpression): void {
  if (node.callee.type === 'Super') {
    elements(u, node.arguments);
    u.at(node);
    u.emit('SUPER_CALL');
    u.emit('BIND_THIS');
    return;
  }
  callee(u, node.callee);
  if (node.optional) u.emit('JUMP_NULLISH', [chainEnd(u), 2]);
  const text = quoted(node.callee);
  const spread = given(u, node.arguments);
  callAt(u, node.callee);
  if (spread) u.emit('CALL_SPREAD', text);
  else u.emit('CALL', [node.arguments.length, text]);
}

function create(u: Unit, node: NewExpression): void {
  visitIn(u, node.callee, node);
  const spread = given(u, node.arguments);
  u.at(node);
  if (spread) u.emit('NEW_SPREAD', quoted(node.callee));
  else u.emit('NEW', Object.freeze([node.arguments.length, quoted(node.callee)]));
}

function object(u: Unit, node: ObjectExpression): void {
  u.emit('OBJECT');
  for (const each of node.properties) {
    if (each.type === 'SpreadElement') {
      visit(u, each.argument);
      u.emit('COPY');
      continue;
    }
    const key = fixedKey(each.key, each.computed);
    if (key === undefined) {
      visit(u, each.key);
      u.emit('TO_KEY');
    }
    if (each.kind !== 'init' || each.method) {
      const { value } = each;
      const code = u.text.parts.functionCode(u, value, key ?? '', 'method');
      if (each.kind === 'init') u.emit('METHOD', Object.freeze([key, code, true, 0]));
      else u.emit('ACCESSOR', Object.freeze([key, code, each.kind, true, 0]));
      continue;
    }
    visit(u, each.value, key);
    u.at(each.value);
    if (key === undefined) u.emit('DEFINE_ITEM');
    else u.emit('DEFINE', key);
  }
}

const OPERATORS: Readonly<Record<string, OpName>> = wordTable({
  '+': 'ADD',
  '-': 'SUBTRACT',
  '*': 'MULTIPLY',
  '/': 'DIVIDE',
  '%': 'REMAINDER',
  '<': 'LESS',
  '>': 'GREATER',
  '<=': 'AT_MOST',
  '>=': 'AT_LEAST',
  '===': 'SAME',
  '!==': 'OTHER',
  '&': 'BIT_AND',
  '|': 'BIT_OR',
});

function operate(u: Unit, operator: string): void {
  u.emit(OPERATORS[operator] ?? 'BINARY', operator);
}

function assign(u: Unit, node: AssignmentExpression): void {
  const { left, right } = node;
  if (node.operator === '=') {
    if (left.type === 'MemberExpression') {
      const key = target(u, left);
      visit(u, right, `\0${quoted(left)}`);
      u.atSign('=', left);
      if (key === undefined) u.emit('SET_ITEM');
      else u.emit('SET', key);
      return;
    }
    visitIn(u, right, node, left.type === 'Identifier' ? left.name : undefined);
    u.emit('DUP');
    u.atSign('=', left);
    bind(u, left, false);
    return;
  }
  const operator = node.operator.slice(0, -1);
  const isLogical = operator === '&&' || operator === '||' || operator === '??';
  const end = new Label();
  const rest = new Label();
  const keep = operator === '&&' ? 'KEEP_FALSE' : operator === '||' ? 'KEEP_TRUE' : 'KEEP_VALUE';
  if (left.type === 'MemberExpression') {
    const key = target(u, left);
    u.emit(key === undefined ? 'DUP2' : 'DUP');
    if (key === undefined) u.emit('GET_ITEM');
    else u.emit('GET', key);
    if (isLogical) u.emit(keep, end);
    visit(u, right);
    u.atSign(operator, left);
    if (!isLogical) operate(u, operator);
    if (key === undefined) u.emit('SET_ITEM');
    else u.emit('SET', key);
    if (!isLogical) return;
    u.emit('JUMP', rest);
    u.mark(end);
    // What was not assigned: only the value stays.
    for (let i = key === undefined ? 2 : 1; i > 0; i--) {
      u.emit('SWAP');
      u.emit('POP');
    }
    u.mark(rest);
    return;
  }
  const { name } = left as { name: string };
  u.load(name);
  if (isLogical) u.emit(keep, end);
  visit(u, right, isLogical ? name : undefined);
  u.atSign(operator, left);
  if (!isLogical) operate(u, operator);
  u.emit('DUP');
  u.store(name, false);
  u.mark(end);
}

/** An expression for what it does, not for its value. */
export function effect(u: Unit, node: AnyNode): void {
  if (node.type === 'UpdateExpression' && !node.prefix) update(u, node, '', false);
  else visit(u, node);
  u.emit('POP');
}

/** Where nobody wants the value, `a++` leaves the new one, as `++a` does. */
function update(u: Unit, node: UpdateExpression, _name: string, isWanted = true): void {
  const { argument, prefix } = node;
  const isOld = !prefix && isWanted;
  const by = node.operator === '++' ? 1 : -1;
  u.at(node);
  if (argument.type === 'Identifier') {
    u.load(argument.name);
    u.emit('NUMERIC');
    if (isOld) u.emit('DUP');
    u.emit('STEP', by);
    if (!prefix) u.atSign(node.operator, argument);
    if (!isOld) u.emit('DUP');
    u.store(argument.name, false);
    return;
  }
  const key = target(u, argument as MemberExpression);
  u.emit(key === undefined ? 'DUP2' : 'DUP');
  if (key === undefined) u.emit('GET_ITEM');
  else u.emit('GET', key);
  u.emit('NUMERIC');
  if (isOld) {
    // The old value goes below object and key.
    u.emit('DUP');
    u.emit(key === undefined ? 'ROT4' : 'ROT3');
  }
  u.emit('STEP', by);
  if (key === undefined) u.emit('SET_ITEM');
  else u.emit('SET', key);
  if (isOld) u.emit('POP');
}

function template(u: Unit, node: TemplateLiteral): void {
  node.quasis.forEach((part, i) => {
    u.emit('CONST', part.value.cooked ?? '');
    const value = node.expressions[i];
    if (value) visit(u, value);
  });
  u.at(node);
  u.emit('TEMPLATE', node.quasis.length + node.expressions.length);
}

/** A long row, as `a + b + c`, hangs on the left side of its last sign: it is gone through without depth. */
function binary(u: Unit, node: BinaryExpression): void {
  const row: BinaryExpression[] = [];
  let first: AnyNode = node;
  for (; first.type === 'BinaryExpression'; first = first.left) row.push(first);
  if (first.type === 'PrivateIdentifier') u.emit('CONST', PRIVATE + first.name);
  else visit(u, first);
  for (const { left, right, operator } of row.reverse()) {
    visit(u, right);
    u.atSign(operator, left);
    operate(u, operator);
  }
}

function logical(u: Unit, operator: string, left: Expression, right: Expression): void {
  const end = new Label();
  visit(u, left);
  u.emit(operator === '&&' ? 'KEEP_FALSE' : operator === '||' ? 'KEEP_TRUE' : 'KEEP_VALUE', end);
  visit(u, right);
  u.mark(end);
}

function unary(u: Unit, operator: string, argument: AnyNode, start: number): void {
  if (operator === 'typeof' && argument.type === 'Identifier' && !u.names.find(argument.name)) {
    const found = new Label();
    const end = new Label();
    const inWith = u.askObjects(argument.name, found, 'value');
    u.emit('TYPEOF_GLOBAL', argument.name);
    if (inWith) {
      u.emit('JUMP', end);
      u.mark(found);
      u.emit('TYPEOF');
      u.mark(end);
    }
    return;
  }
  const inner = argument.type === 'ChainExpression' ? argument.expression : argument;
  if (operator === 'delete' && inner.type === 'MemberExpression') {
    const key = target(u, inner);
    if (key !== undefined) u.emit('CONST', key);
    u.emit('DELETE', u.strict);
    return;
  }
  visit(u, argument);
  u.place = start;
  if (operator === 'typeof') u.emit('TYPEOF');
  else if (operator === '!') u.emit('NOT');
  else u.emit('UNARY', operator);
}

type Table = { readonly [T in AnyNode['type']]?: Compile<Extract<AnyNode, { type: T }>> };
const TABLE: Table = {
  Identifier: (u, node) => {
    u.at(node);
    if (node.name === 'undefined') u.emit('CONST', undefined);
    else u.load(node.name);
  },
  Literal: (u, node) => {
    if (node.regex) u.emit('REGEXP', Object.freeze([node.regex.pattern, node.regex.flags]));
    else u.emit('CONST', node.value);
  },
  ThisExpression: (u, node) => {
    u.at(node);
    u.emit('THIS', true);
  },
  ParenthesizedExpression: (u, node) => visit(u, node.expression),
  ArrayExpression: (u, node) => elements(u, node.elements),
  ObjectExpression: object,
  FunctionExpression: (u, node, name) => {
    u.at(node);
    u.emit('FUNCTION', u.text.parts.functionCode(u, node, node.id?.name ?? name));
  },
  ArrowFunctionExpression: (u, node, name) => {
    u.at(node);
    u.emit('FUNCTION', u.text.parts.functionCode(u, node, name));
  },
  ClassExpression: (u, node, name) => u.text.parts.classValue(u, node, node.id?.name ?? name),
  UnaryExpression: (u, node) => unary(u, node.operator, node.argument, node.start),
  UpdateExpression: update,
  BinaryExpression: binary,
  LogicalExpression: (u, node) => logical(u, node.operator, node.left, node.right),
  AssignmentExpression: assign,
  ConditionalExpression: (u, node, name) => {
    const other = new Label();
    const end = new Label();
    visit(u, node.test);
    u.emit('JUMP_FALSE', other);
    visit(u, node.consequent, name);
    u.emit('JUMP', end);
    u.mark(other);
    visit(u, node.alternate, name);
    u.mark(end);
  },
  MemberExpression: member,
  ChainExpression: (u, node) => chain(u, node.expression),
  CallExpression: call,
  NewExpression: create,
  SequenceExpression: (u, node) => {
    node.expressions.forEach((each, i) => {
      if (i > 0) u.emit('POP');
      visit(u, each);
    });
  },
  TemplateLiteral: template,
  TaggedTemplateExpression: (u, node) => {
    callee(u, node.tag);
    const { quasis, expressions } = node.quasi;
    const strings = quasis.map(({ value }) => value.cooked ?? undefined);
    const raw = quasis.map(({ value }) => value.raw);
    u.emit('TAGGED', Object.freeze([Object.freeze(strings), Object.freeze(raw)]));
    for (const each of expressions) visit(u, each);
    callAt(u, node.tag);
    u.emit('CALL', [expressions.length + 1, quoted(node.tag)]);
  },
  YieldExpression: (u, node) => {
    if (node.argument) visit(u, node.argument);
    else u.emit('CONST', undefined);
    if (node.delegate) {
      u.emit('ITER', Object.freeze([u.isAsync, '']));
      u.emit('CONST', undefined);
      u.emit('DELEGATE');
      return;
    }
    if (u.isAsync) u.emit('AWAIT');
    u.emit('YIELD');
  },
  AwaitExpression: (u, node) => {
    visit(u, node.argument);
    u.at(node);
    u.emit('AWAIT');
  },
  ImportExpression: (u, node) => {
    visit(u, node.source);
    u.at(node);
    u.emit('IMPORT');
  },
  MetaProperty: (u, node) => u.emit(node.meta.name === 'new' ? 'NEW_TARGET' : 'META'),
};

export function expression(u: Unit, node: AnyNode, name = ''): void {
  const compile = TABLE[node.type] as Compile<AnyNode> | undefined;
  if (!compile) throw new SyntaxError(`not simulated: ${node.type}`);
  compile(u, node, name);
}
