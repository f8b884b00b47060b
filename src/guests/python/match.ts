/**
 * The `match` statement, said with `if`. A pattern is read as the expression that it looks like (with
 * `as` for `:=`) and becomes a test that binds names; what looks into values is a built-in of match-tests.ts.
 */
import type { Expr, Stmt } from './tree.ts';
import type { Value } from './values.ts';

export interface Case {
  readonly pattern: Expr;
  readonly guard: Expr | undefined;
  readonly body: readonly Stmt[];
}

const name = (id: string, line: number): Expr => ({ t: 'name', id, line });
const constant = (value: Value, line: number): Expr => ({ t: 'const', value, line });
const call = (fn: string, line: number, ...args: Expr[]): Expr => ({
  t: 'call',
  fn: name(fn, line),
  args: args.map((value) => ({ value })),
  line,
});
const all = (items: readonly Expr[], line: number): Expr =>
  items.length === 1 ? items[0]! : { t: 'and', items, line };

/** Binds a name and holds: a tuple with something in it is true. */
const capture = (id: string, value: Expr): Expr =>
  id === '_'
    ? constant(true, value.line)
    : { t: 'tuple', items: [{ t: 'walrus', id, value, line: value.line }], line: value.line };

export function matchStatement(subject: Expr, cases: readonly Case[], mark: number): Stmt[] {
  const { line } = subject;
  const kept = name(`$match${mark}`, line);
  const tests = cases.reduceRight<readonly Stmt[]>((other, { pattern, guard, body }) => {
    const test = holds(pattern, kept);
    return [{ t: 'if', test: all(guard ? [test, guard] : [test], line), body, other, line }];
  }, []);
  return [{ t: 'assign', targets: [kept], value: subject, line }, ...tests];
}

/** Why a case may not be followed by others, if it takes everything. */
export function takesAll({ pattern, guard }: Case): string | undefined {
  if (guard || pattern.t !== 'name') return undefined;
  const what = pattern.id === '_' ? 'wildcard' : `name capture '${pattern.id}'`;
  return `${what} makes remaining patterns unreachable`;
}

function holds(pattern: Expr, subject: Expr): Expr {
  const { line } = pattern;
  switch (pattern.t) {
    case 'name':
      return capture(pattern.id, subject);
    case 'walrus':
      return all([holds(pattern.value, subject), capture(pattern.id, subject)], line);
    case 'tuple':
    case 'list':
      return sequence(pattern.items, subject, line);
    case 'dict':
      return mapping(pattern, subject);
    case 'call':
      return instance(pattern, subject);
    case 'binary':
      if (pattern.op !== '|') break;
      return { t: 'or', items: choices(pattern).map((one) => holds(one, subject)), line };
    default:
      break;
  }
  const isOne = pattern.t === 'const' && (pattern.value === null || pattern.value === true);
  const isFalse = pattern.t === 'const' && pattern.value === false;
  const ops = [isOne || isFalse ? 'is' : '=='];
  return { t: 'compare', left: subject, ops, rights: [pattern], line };
}

/** `a | b | c` hangs on its last sign. */
function choices(pattern: Expr): Expr[] {
  const found: Expr[] = [];
  let at = pattern;
  for (; at.t === 'binary' && at.op === '|'; at = at.left) found.push(at.right);
  return [at, ...found.reverse()];
}

function sequence(items: readonly Expr[], subject: Expr, line: number): Expr {
  const star = items.findIndex((item) => item.t === 'star');
  const least = constant(star < 0 ? items.length : items.length - 1, line);
  const tests = [call('$sequence', line, subject, least, constant(star < 0, line))];
  for (const [i, item] of items.entries()) {
    const at = star >= 0 && i > star ? i - items.length : i;
    if (item.t === 'star') {
      const rest = call(
        '$rest',
        line,
        subject,
        constant(i, line),
        constant(items.length - 1 - i, line),
      );
      if (item.value.t === 'name') tests.push(capture(item.value.id, rest));
    } else tests.push(holds(item, { t: 'item', value: subject, index: constant(at, line), line }));
  }
  return all(tests, line);
}

function mapping(pattern: Extract<Expr, { t: 'dict' }>, subject: Expr): Expr {
  const { line } = pattern;
  const keys = pattern.keys.filter((key) => key !== undefined);
  const tests = [call('$mapping', line, subject, ...keys)];
  for (const [i, value] of pattern.values.entries()) {
    const key = pattern.keys[i];
    if (key) tests.push(holds(value, { t: 'item', value: subject, index: key, line }));
    else if (value.t === 'name')
      tests.push(capture(value.id, call('$without', line, subject, ...keys)));
  }
  return all(tests, line);
}

function instance(pattern: Extract<Expr, { t: 'call' }>, subject: Expr): Expr {
  const { line, fn, args } = pattern;
  const tests = [call('$instance', line, subject, fn)];
  for (const [i, arg] of args.entries()) {
    const which = constant(arg.name ?? i, line);
    tests.push(call('$has', line, subject, fn, which));
    tests.push(holds(arg.value, call('$part', line, subject, fn, which)));
  }
  return all(tests, line);
}
