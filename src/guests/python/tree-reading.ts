/** Nodes of the module ast as our own syntax tree: the way back of modules/syntax.ts, for `compile()`. */
import { Nesting } from '../../lib/base/index.ts';
import { typeError, typeOf } from './classes.ts';
import { BINARY, COMPARE, UNARY } from './node-names.ts';
import type { Argument, Expr, FormatPart, Parameter, Place, Stmt } from './tree.ts';
import { tooDeep } from './tree-depth.ts';
import { NotSimulated, PyList, PyObject, type Value } from './values.ts';

const NESTING = new Nesting(400, tooDeep);

const field = (node: Value, name: string): Value =>
  (node instanceof PyObject ? node.names.get(name) : null) ?? null;
const text = (node: Value, name: string) => (field(node, name) ?? undefined) as string | undefined;
const kindOf = (node: Value) => typeOf(node).name;
function many(node: Value, name: string): readonly Value[] {
  const found = field(node, name);
  return found instanceof PyList ? found.items : [];
}
function signOf(table: Readonly<Record<string, string>>, op: Value): string {
  const sign = Object.keys(table).find((each) => table[each] === kindOf(op));
  if (sign === undefined) throw typeError(`expected some sort of operator, but got ${kindOf(op)}`);
  return sign;
}

function at(node: Value): { readonly line: number; readonly place?: Place } {
  const [line, column, endLine, end] = ['lineno', 'col_offset', 'end_lineno', 'end_col_offset'].map(
    (name) => Number(field(node, name)),
  ) as [number, number, number, number];
  return end > 0 ? { line, place: { line, column, endLine, end } } : { line: line || 1 };
}

const one = (node: Value, name: string): Expr => expressionFrom(field(node, name));
const all = (node: Value, name: string): readonly Expr[] => many(node, name).map(expressionFrom);
const orNone = (node: Value): Expr | undefined =>
  node === null ? undefined : expressionFrom(node);
const optional = (node: Value, name: string) => orNone(field(node, name));
const block = (node: Value, name: string): readonly Stmt[] => statementsFrom(field(node, name));

function parameters(node: Value): readonly Parameter[] {
  const of = (arg: Value, kind: Parameter['kind'], fallback: Value = null): Parameter => ({
    name: text(arg, 'arg')!,
    kind,
    note: optional(arg, 'annotation'),
    fallback: orNone(fallback),
  });
  const rest = (name: string, kind: Parameter['kind']) =>
    field(node, name) === null ? [] : [of(field(node, name), kind)];
  const placed = many(node, 'posonlyargs');
  const plain = [...placed, ...many(node, 'args')];
  const defaults = many(node, 'defaults');
  return [
    ...plain.map((arg, i) => ({
      ...of(arg, 'plain', defaults[i - plain.length + defaults.length]),
      isPlaced: i < placed.length,
    })),
    ...rest('vararg', 'args'),
    ...many(node, 'kwonlyargs').map((arg, i) => of(arg, 'named', many(node, 'kw_defaults')[i])),
    ...rest('kwarg', 'kwargs'),
  ];
}

const argumentsOf = (node: Value, plain: string): readonly Argument[] => [
  ...all(node, plain).map((value): Argument =>
    value.t === 'star' ? { star: 1, value: value.value } : { value },
  ),
  ...many(node, 'keywords').map((each): Argument => {
    const name = text(each, 'arg');
    const value = one(each, 'value');
    return name === undefined ? { star: 2, value } : { name, value };
  }),
];

function formatPart(node: Value): FormatPart {
  if (kindOf(node) === 'Constant') return { text: text(node, 'value')! };
  const code = Number(field(node, 'conversion'));
  const conversion = code > 0 ? String.fromCharCode(code) : undefined;
  return { value: one(node, 'value'), conversion, format: optional(node, 'format_spec') };
}

function comprehension(node: Value, kind: 'list' | 'set' | 'dict' | 'gen'): Expr {
  const loops = many(node, 'generators').map((each) => ({
    target: one(each, 'target'),
    source: one(each, 'iter'),
    tests: all(each, 'ifs'),
  }));
  const item = one(node, kind === 'dict' ? 'key' : 'elt');
  return { t: 'comp', kind, item, value: optional(node, 'value'), loops, ...at(node) };
}

export const expressionFrom = (node: Value): Expr => NESTING.within(() => expression(node));

// oxlint-disable-next-line complexity, max-lines-per-function -- one case for each kind of expression
function expression(n: Value): Expr {
  const where = at(n);
  switch (kindOf(n)) {
    case 'Constant':
      return { t: 'const', value: field(n, 'value'), ...where };
    case 'Name':
      return { t: 'name', id: text(n, 'id')!, ...where };
    case 'Attribute':
      return { t: 'attr', value: one(n, 'value'), name: text(n, 'attr')!, ...where };
    case 'Subscript':
      return { t: 'item', value: one(n, 'value'), index: one(n, 'slice'), ...where };
    case 'Slice':
      return {
        t: 'slice',
        parts: ['lower', 'upper', 'step'].map((each) => optional(n, each)),
        ...where,
      };
    case 'Tuple':
      return { t: 'tuple', items: all(n, 'elts'), ...where };
    case 'List':
      return { t: 'list', items: all(n, 'elts'), ...where };
    case 'Set':
      return { t: 'set', items: all(n, 'elts'), ...where };
    case 'Dict':
      return { t: 'dict', keys: many(n, 'keys').map(orNone), values: all(n, 'values'), ...where };
    case 'BinOp':
      return {
        t: 'binary',
        op: signOf(BINARY, field(n, 'op')),
        left: one(n, 'left'),
        right: one(n, 'right'),
        ...where,
      };
    case 'UnaryOp':
      return { t: 'unary', op: signOf(UNARY, field(n, 'op')), value: one(n, 'operand'), ...where };
    case 'BoolOp':
      return {
        t: kindOf(field(n, 'op')) === 'And' ? 'and' : 'or',
        items: all(n, 'values'),
        ...where,
      };
    case 'Compare': {
      const ops = many(n, 'ops').map((op) => signOf(COMPARE, op));
      return { t: 'compare', left: one(n, 'left'), ops, rights: all(n, 'comparators'), ...where };
    }
    case 'Call':
      return { t: 'call', fn: one(n, 'func'), args: argumentsOf(n, 'args'), ...where };
    case 'Lambda':
      return { t: 'lambda', params: parameters(field(n, 'args')), body: one(n, 'body'), ...where };
    case 'IfExp':
      return { t: 'if', test: one(n, 'test'), yes: one(n, 'body'), no: one(n, 'orelse'), ...where };
    case 'Starred':
      return { t: 'star', value: one(n, 'value'), ...where };
    case 'NamedExpr':
      return { t: 'walrus', id: text(field(n, 'target'), 'id')!, value: one(n, 'value'), ...where };
    case 'Yield':
      return { t: 'yield', value: optional(n, 'value'), ...where };
    case 'YieldFrom':
    case 'Await':
      return { t: 'from', value: one(n, 'value'), isAwait: kindOf(n) === 'Await', ...where };
    case 'JoinedStr':
      return { t: 'format', parts: many(n, 'values').map(formatPart), ...where };
    case 'ListComp':
      return comprehension(n, 'list');
    case 'SetComp':
      return comprehension(n, 'set');
    case 'DictComp':
      return comprehension(n, 'dict');
    case 'GeneratorExp':
      return comprehension(n, 'gen');
    default:
      throw typeError(`expected some sort of expr, but got ${kindOf(n)}`);
  }
}

export const statementsFrom = (nodes: Value): readonly Stmt[] =>
  NESTING.within(() => (nodes instanceof PyList ? nodes.items.map(statement) : []));

const importNames = (node: Value) =>
  many(node, 'names').map((each) => ({ name: text(each, 'name')!, as: text(each, 'asname') }));

// oxlint-disable-next-line complexity, max-lines-per-function -- one case for each kind of statement
function statement(n: Value): Stmt {
  const where = at(n);
  const kind = kindOf(n);
  switch (kind) {
    case 'Expr':
      return { t: 'expr', value: one(n, 'value'), ...where };
    case 'Assign':
      return { t: 'assign', targets: all(n, 'targets'), value: one(n, 'value'), ...where };
    case 'AugAssign':
      return {
        t: 'aug',
        target: one(n, 'target'),
        op: signOf(BINARY, field(n, 'op')),
        value: one(n, 'value'),
        ...where,
      };
    case 'AnnAssign':
      return {
        t: 'note',
        target: one(n, 'target'),
        type: one(n, 'annotation'),
        value: optional(n, 'value'),
        ...where,
      };
    case 'Return':
      return { t: 'return', value: optional(n, 'value'), ...where };
    case 'Raise':
      return { t: 'raise', value: optional(n, 'exc'), cause: optional(n, 'cause'), ...where };
    case 'Pass':
    case 'Break':
    case 'Continue':
      return { t: kind.toLowerCase() as 'pass', ...where };
    case 'Global':
    case 'Nonlocal':
      return { t: kind.toLowerCase() as 'global', names: many(n, 'names') as string[], ...where };
    case 'Delete':
      return { t: 'del', targets: all(n, 'targets'), ...where };
    case 'Assert':
      return { t: 'assert', test: one(n, 'test'), message: optional(n, 'msg'), ...where };
    case 'Import':
      return { t: 'import', names: importNames(n), ...where };
    case 'ImportFrom':
      return {
        t: 'import-from',
        module: text(n, 'module') ?? '',
        level: Number(field(n, 'level')),
        names: importNames(n),
        ...where,
      };
    case 'If':
    case 'While':
      return {
        t: kind.toLowerCase() as 'if',
        test: one(n, 'test'),
        body: block(n, 'body'),
        other: block(n, 'orelse'),
        ...where,
      };
    case 'For':
      return {
        t: 'for',
        target: one(n, 'target'),
        source: one(n, 'iter'),
        body: block(n, 'body'),
        other: block(n, 'orelse'),
        ...where,
      };
    case 'With': {
      const items = many(n, 'items').map((each) => ({
        value: one(each, 'context_expr'),
        target: optional(each, 'optional_vars'),
      }));
      return { t: 'with', items, body: block(n, 'body'), ...where };
    }
    case 'Try': {
      const handlers = many(n, 'handlers').map((each) => ({
        type: optional(each, 'type'),
        name: text(each, 'name'),
        body: block(each, 'body'),
        ...at(each),
      }));
      return {
        t: 'try',
        body: block(n, 'body'),
        handlers,
        other: block(n, 'orelse'),
        last: block(n, 'finalbody'),
        ...where,
      };
    }
    case 'FunctionDef':
    case 'AsyncFunctionDef':
      return {
        t: 'def',
        isAsync: kind !== 'FunctionDef',
        name: text(n, 'name')!,
        params: parameters(field(n, 'args')),
        returns: optional(n, 'returns'),
        body: block(n, 'body'),
        decorators: all(n, 'decorator_list'),
        ...where,
      };
    case 'ClassDef':
      return {
        t: 'class',
        name: text(n, 'name')!,
        args: argumentsOf(n, 'bases'),
        body: block(n, 'body'),
        decorators: all(n, 'decorator_list'),
        ...where,
      };
    default:
      throw new NotSimulated(`compile() of the statement ${kind}`);
  }
}
