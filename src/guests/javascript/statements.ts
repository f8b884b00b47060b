/** Statements to instructions. Each leaves the stack as it was. */
import type {
  AnyNode,
  ForInStatement,
  ForOfStatement,
  ForStatement,
  SwitchStatement,
  TryStatement,
  VariableDeclaration,
} from 'acorn';
import { Label, type Unit } from './assembler.ts';
import { effect, quoted, visitIn } from './expressions.ts';
import { bind } from './patterns.ts';
import { WITH } from './scopes.ts';

const value = (u: Unit, node: AnyNode, name?: string) => u.text.parts.expression(u, node, name);
const run = (u: Unit, node: AnyNode) => u.text.parts.statement(u, node);

/** Functions of a block exist before its first statement. */
export function hoist(u: Unit, statements: readonly AnyNode[], isBlock = false): void {
  for (const each of statements) {
    const node =
      each.type === 'ExportNamedDeclaration' || each.type === 'ExportDefaultDeclaration'
        ? (each.declaration as AnyNode | null)
        : each;
    if (node?.type !== 'FunctionDeclaration' || !node.id) continue;
    u.at(node);
    u.emit('FUNCTION', u.text.parts.functionCode(u, node, node.id.name));
    const outside = isBlock ? u.names.outer?.find(node.id.name) : undefined;
    if (outside?.kind === 'var' && !u.strict) {
      u.emit('DUP');
      u.storeIn(outside);
    }
    u.store(node.id.name, true);
  }
}

function block(u: Unit, node: AnyNode, statements: readonly AnyNode[]): void {
  const close = u.enter(u.text.declared.get(node));
  hoist(u, statements, true);
  for (const each of statements) run(u, each);
  close();
}

function declare(u: Unit, node: VariableDeclaration): void {
  for (const each of node.declarations) {
    if (each.init) value(u, each.init, each.id.type === 'Identifier' ? each.id.name : undefined);
    else if (node.kind === 'var') continue;
    else u.emit('CONST', undefined);
    u.at(each.id.type === 'ArrayPattern' && each.init ? each.init : each.id);
    if (each.id.type !== 'Identifier') u.binding(each.init ? quoted(each.init) : '');
    bind(u, each.id, true);
  }
}

/** Names by which `continue` and `break` call the loop that follows. */
const LABELS = new WeakMap<AnyNode, string[]>();

function loop(u: Unit, node: AnyNode, next: Label, end: Label, body: () => void): void {
  const labels = LABELS.get(node) ?? [];
  u.controls.push({ kind: 'break', target: end, labels });
  u.controls.push({ kind: 'continue', target: next, labels });
  body();
  u.controls.length -= 2;
}

function forLoop(u: Unit, node: ForStatement): void {
  const declared = u.text.declared.get(node);
  const close = u.enter(declared);
  const again = new Label();
  const next = new Label();
  const end = new Label();
  if (node.init?.type === 'VariableDeclaration') declare(u, node.init);
  else if (node.init) {
    value(u, node.init);
    u.emit('POP');
  }
  u.mark(again);
  if (node.test) {
    value(u, node.test);
    u.emit('JUMP_FALSE', end);
  }
  loop(u, node, next, end, () => run(u, node.body));
  u.mark(next);
  if (declared?.isolated === true) u.emit('RENEW');
  if (node.update) effect(u, node.update);
  u.emit('JUMP', again);
  u.mark(end);
  close();
}

/** `for` over an iterator or over names: the iterator is on the stack meanwhile. */
function forEach(u: Unit, node: ForInStatement | ForOfStatement): void {
  const again = new Label();
  const end = new Label();
  const out = new Label();
  const isOf = node.type === 'ForOfStatement';
  const isAsync = isOf && node.await;
  value(u, node.right);
  u.at(node.right);
  if (isOf) u.emit('ITER', Object.freeze([isAsync, quoted(node.right)]));
  else u.emit('KEYS');
  const labels = LABELS.get(node) ?? [];
  const failed = new Label();
  u.controls.push({ kind: 'break', target: out, labels });
  u.controls.push({ kind: isOf ? 'iterator' : 'keys' });
  // Also a generator that is told to end within the loop closes what it goes through.
  if (isOf) u.emit('SETUP', [failed, true]);
  u.mark(again);
  u.emit('NEXT', end);
  if (isAsync) u.emit('AWAIT');
  u.emit('VALUE', end);
  u.controls.push({ kind: 'continue', target: again, labels });
  const close = u.enter(u.text.declared.get(node));
  if (node.left.type === 'VariableDeclaration') bind(u, node.left.declarations[0]!.id, true);
  else bind(u, node.left, false);
  run(u, node.body);
  close();
  u.controls.length -= 3;
  u.emit('JUMP', again);
  if (isOf) {
    u.mark(failed);
    u.emit('END_LOOP');
  }
  u.mark(end);
  if (isOf) u.emit('POP_BLOCK');
  u.mark(out);
}

function tryStatement(u: Unit, node: TryStatement): void {
  const { handler, finalizer } = node;
  const done = new Label();
  const last = new Label();
  if (finalizer) {
    u.emit('SETUP', [last, true]);
    u.controls.push({ kind: 'finally', target: last });
  }
  if (handler) {
    const caught = new Label();
    u.emit('SETUP', caught);
    u.controls.push({ kind: 'handler' });
    run(u, node.block);
    u.controls.pop();
    u.emit('POP_BLOCK');
    u.emit('JUMP', done);
    u.mark(caught);
    const close = u.enter(u.text.declared.get(handler));
    if (handler.param) bind(u, handler.param, true);
    else u.emit('POP');
    run(u, handler.body);
    close();
  } else run(u, node.block);
  u.mark(done);
  if (!finalizer) return;
  const after = new Label();
  u.controls.pop();
  u.emit('POP_BLOCK');
  u.emit('CONST', undefined);
  u.emit('CONST', after);
  u.mark(last);
  u.controls.push({ kind: 'within' });
  run(u, finalizer);
  u.controls.pop();
  u.emit('END_FINALLY');
  u.mark(after);
  u.emit('POP');
}

function switchStatement(u: Unit, node: SwitchStatement): void {
  const end = new Label();
  const starts = node.cases.map(() => new Label());
  value(u, node.discriminant);
  const close = u.enter(u.text.declared.get(node));
  hoist(
    u,
    node.cases.flatMap((each) => each.consequent),
  );
  const chosen = new Label();
  node.cases.forEach((each, i) => {
    if (!each.test) return;
    u.emit('DUP');
    value(u, each.test);
    u.emit('SAME', '===');
    u.emit('JUMP_TRUE', starts[i]);
  });
  const other = node.cases.findIndex((each) => !each.test);
  u.emit('JUMP', other < 0 ? chosen : starts[other]);
  u.controls.push({ kind: 'break', target: end, labels: [] }, { kind: 'keys' });
  node.cases.forEach((each, i) => {
    u.mark(starts[i]!);
    for (const one of each.consequent) run(u, one);
  });
  u.controls.length -= 2;
  u.mark(chosen);
  u.emit('POP');
  u.mark(end);
  close();
}

function leave(u: Unit, kind: 'break' | 'continue', label: string | undefined): void {
  const found = u.controls.findLastIndex(
    (each) =>
      each.kind === kind &&
      (label === undefined ? each.named !== true : each.labels!.includes(label)),
  );
  u.emit('CONST', undefined);
  u.exit(found);
  u.emit('POP');
  u.emit('JUMP', u.controls[found]!.target);
}

type Table = {
  readonly [T in AnyNode['type']]?: (u: Unit, node: Extract<AnyNode, { type: T }>) => void;
};
const TABLE: Table = {
  EmptyStatement: () => {},
  DebuggerStatement: () => {},
  ExpressionStatement: (u, node) => {
    if (!u.keepsResults) {
      effect(u, node.expression);
      return;
    }
    value(u, node.expression);
    u.emit('RESULT');
  },
  VariableDeclaration: declare,
  FunctionDeclaration: () => {},
  ClassDeclaration: (u, node) => {
    u.text.parts.classValue(u, node, node.id!.name);
    u.store(node.id!.name, true);
  },
  BlockStatement: (u, node) => block(u, node, node.body),
  IfStatement: (u, node) => {
    const other = new Label();
    const end = new Label();
    visitIn(u, node.test, node);
    u.emit('JUMP_FALSE', other);
    run(u, node.consequent);
    if (node.alternate) u.emit('JUMP', end);
    u.mark(other);
    if (node.alternate) run(u, node.alternate);
    u.mark(end);
  },
  ForStatement: forLoop,
  ForInStatement: forEach,
  ForOfStatement: forEach,
  WhileStatement: (u, node) => {
    const again = new Label();
    const end = new Label();
    u.mark(again);
    value(u, node.test);
    u.emit('JUMP_FALSE', end);
    loop(u, node, again, end, () => run(u, node.body));
    u.emit('JUMP', again);
    u.mark(end);
  },
  DoWhileStatement: (u, node) => {
    const again = new Label();
    const next = new Label();
    const end = new Label();
    u.mark(again);
    loop(u, node, next, end, () => run(u, node.body));
    u.mark(next);
    value(u, node.test);
    u.emit('JUMP_TRUE', again);
    u.mark(end);
  },
  LabeledStatement: (u, node) => {
    const labels = [...(LABELS.get(node) ?? []), node.label.name];
    const { body } = node;
    if (/^(For|While|DoWhile|Labeled)/.test(body.type)) {
      LABELS.set(body, labels);
      run(u, body);
      return;
    }
    const end = new Label();
    u.controls.push({ kind: 'break', target: end, labels, named: true });
    run(u, body);
    u.controls.pop();
    u.mark(end);
  },
  BreakStatement: (u, node) => leave(u, 'break', node.label?.name),
  ContinueStatement: (u, node) => leave(u, 'continue', node.label?.name),
  ReturnStatement: (u, node) => {
    if (node.argument) visitIn(u, node.argument, node);
    else u.emit('CONST', undefined);
    if (node.argument && u.isAsync && u.generates) u.emit('AWAIT');
    u.exit(-1);
    u.at(node);
    u.emit('RETURN');
  },
  ThrowStatement: (u, node) => {
    visitIn(u, node.argument, node);
    u.at(node);
    u.emit('THROW');
  },
  WithStatement: (u, node) => {
    value(u, node.object);
    u.emit('TO_OBJECT');
    const close = u.enter({
      names: new Map([[WITH, 'var']]),
      isolated: true,
      usesArguments: false,
    });
    u.store(WITH, true);
    run(u, node.body);
    close();
  },
  TryStatement: tryStatement,
  SwitchStatement: switchStatement,
  ImportDeclaration: () => {},
  ExportAllDeclaration: () => {},
  ExportNamedDeclaration: (u, node) => {
    if (node.declaration) run(u, node.declaration);
  },
  ExportDefaultDeclaration: (u, node) => {
    const { declaration } = node;
    const isNamed = 'id' in declaration && declaration.id;
    if (declaration.type === 'FunctionDeclaration' && isNamed) {
      u.load(declaration.id!.name);
    } else if (declaration.type === 'ClassDeclaration' && isNamed) {
      run(u, declaration);
      u.load(declaration.id!.name);
    } else {
      const type = declaration.type.replace('Declaration', 'Expression');
      value(u, { ...declaration, type } as AnyNode, 'default');
    }
    u.store('\0default', true);
  },
};

export function statement(u: Unit, node: AnyNode): void {
  const compile = TABLE[node.type] as ((u: Unit, node: AnyNode) => void) | undefined;
  if (!compile) throw new SyntaxError(`not simulated: ${node.type}`);
  u.at(node);
  compile(u, node);
}
