/**
 * Evaluates jq filters, each as a stream of results. As long as a filter only selects parts of the input,
 * each result carries its path, which assignments, `del` and `path` need.
 */
import { callNative, NATIVE, pathOf } from './functions.ts';
import { isArray, isObject, JqError, toText, typeName, type Json } from './json.ts';
import {
  binary,
  deletePaths,
  formatValue,
  getPath,
  indexValue,
  setPath,
  sliceValue,
} from './operations.ts';
import {
  NO_VALUES,
  PATIENCE,
  Scope,
  type Closure,
  type Path,
  type Result,
  type Results,
} from './scope.ts';
import { descend, entriesOf, extend, follow, gathered } from './walks.ts';
import {
  apart,
  chained,
  each,
  firstOf,
  InputRequest,
  mapped,
  PAUSED,
  Wait,
  type Stream,
  type Waiting,
} from './stream.ts';
import type { Filter, Pattern } from './syntax.ts';

const isTrue = (v: Json) => v !== null && v !== false;

/** Maximum function call depth. */
const CALLS_MAX = 10_000;
/**
 * After this many nested jq function calls, evaluation continues on an empty JavaScript stack, so that deep
 * recursion can't overflow it.
 */
const CALLS_TOGETHER = 3;

export function* evaluate(f: Filter, scope: Scope, input: Result): Results {
  if (++scope.pace.steps >= PATIENCE) yield PAUSED;
  switch (f.kind) {
    case 'identity':
      yield input;
      return;
    case 'descend':
      yield* descend(input);
      return;
    case 'literal':
      yield plain(f.value);
      return;
    case 'variable':
      yield plain(scope.variable(f.name));
      return;
    case 'index':
    case 'slice':
    case 'each':
      yield* point(f, scope, input);
      return;
    case 'pipe':
      yield* onward(f.left, scope, input, (left) => evaluate(f.right, scope, left));
      return;
    case 'comma':
      for (const item of f.items) yield* evaluate(item, scope, input);
      return;
    case 'default':
      yield* alternative(f.left, f.right, scope, input);
      return;
    case 'if':
      yield* onward(f.test, scope, unpathed(input), function* (test) {
        if (isTrue(test.value)) yield* evaluate(f.yes, scope, input);
        else if (f.no) yield* evaluate(f.no, scope, input);
        else yield input;
      });
      return;
    case 'try':
      yield* attempt(f.body, f.handler, scope, input);
      return;
    case 'bind':
      yield* each(evaluate(f.source, scope, unpathed(input)), ({ value }) =>
        each(bind(f.pattern, value, scope), (bound) => evaluate(f.body, scope.with(bound), input)),
      );
      return;
    case 'define':
      yield* evaluate(f.rest, scope.define(f.made), input);
      return;
    case 'reduce':
    case 'foreach':
      yield* fold(f, scope, input);
      return;
    case 'call':
      yield* call(f.name, f.args, scope, input);
      return;
    default:
      yield* mapped(compute(f, scope, input.value), (value) => plain(value));
  }
}

/**
 * Flat-maps `visit` over a filter's results. If the filter has only one result, its generator is not kept
 * open while `visit` runs.
 */
function* onward(
  f: Filter,
  scope: Scope,
  input: Result,
  visit: (item: Result) => Results,
): Results {
  if (isSingle(f, scope)) yield* visit((yield* firstOf(evaluate(f, scope, input)))!);
  else yield* each(evaluate(f, scope, input), visit);
}

/** True if a filter's syntax alone shows that it produces exactly one result. */
function isSingle(f: Filter, scope: Scope): boolean {
  switch (f.kind) {
    case 'identity':
    case 'literal':
    case 'variable':
      return true;
    case 'index':
      return isSingle(f.of, scope) && isSingle(f.key, scope);
    case 'pipe':
    case 'binary':
      return isSingle(f.left, scope) && isSingle(f.right, scope);
    case 'call':
      return f.args.length === 0 && scope.closure(`${f.name}/0`)?.isSingle === true;
    default:
      return false;
  }
}

const plain = (value: Json): Result => ({ value, path: undefined });
const NOTHING = Object.freeze(plain(null));
const unpathed = (r: Result): Result => plain(r.value);

export function values(f: Filter, scope: Scope, input: Json): Stream<Json> {
  return mapped(evaluate(f, scope, plain(input)), ({ value }) => value);
}

function* point(
  f: Extract<Filter, { kind: 'index' | 'slice' | 'each' }>,
  scope: Scope,
  input: Result,
): Results {
  yield* each(evaluate(f.of, scope, input), function* (of) {
    if (f.kind === 'each') {
      if (!isArray(of.value) && !isObject(of.value)) {
        const shown = of.value === null ? '' : ` (${short(of.value)})`;
        throw new JqError(`Cannot iterate over ${typeName(of.value)}${shown}`);
      }
      for (const [key, value] of entriesOf(of.value)) yield { value, path: extend(of.path, key) };
    } else if (f.kind === 'index') {
      yield* mapped(values(f.key, scope, input.value), (key) => ({
        value: indexValue(of.value, key),
        path: extend(of.path, key),
      }));
    } else {
      const ends = f.to ? yield* gathered(values(f.to, scope, input.value), scope) : [null];
      const starts = f.from ? yield* gathered(values(f.from, scope, input.value), scope) : [null];
      for (const to of ends)
        for (const from of starts) {
          const key = new Map<string, Json>([
            ['start', from],
            ['end', to],
          ]);
          yield { value: sliceValue(of.value, from, to), path: extend(of.path, key) };
        }
    }
  });
}

/** Truncates a value for use in a message. */
export function short(value: Json): string {
  const text = toText(value);
  return text.length > 11 ? `${text.slice(0, 10)}...` : text;
}

function* alternative(left: Filter, right: Filter, scope: Scope, input: Result): Results {
  const seen = { any: false };
  try {
    for (const result of evaluate(left, scope, input)) {
      if (result instanceof Wait) {
        yield result.keeping(seen);
        continue;
      }

      if (!isTrue(result.value)) continue;
      seen.any = true;
      yield result;
    }
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
  }
  if (!seen.any) yield* evaluate(right, scope, input);
}

function* attempt(body: Filter, handler: Filter | undefined, scope: Scope, input: Result): Results {
  try {
    yield* evaluate(body, scope, input);
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    if (handler) yield* evaluate(handler, scope, plain(error.value));
  }
}

function* bind(pattern: Pattern, value: Json, scope: Scope): Stream<Map<string, Json>> {
  if (pattern.kind === 'name') {
    yield new Map([[pattern.name, value]]);
    return;
  }
  const parts: (readonly [Json, Pattern])[] = [];
  if (pattern.kind === 'list')
    for (const [i, part] of pattern.items.entries()) parts.push([i, part]);
  else
    for (const [key, part] of pattern.entries)
      parts.push([(yield* firstOf(values(key, scope, value))) ?? null, part]);
  yield* chained(parts, new Map<string, Json>(), ([key, part], made) => {
    const inner = value === null ? null : indexValue(value, key);
    return mapped(bind(part, inner, scope), (bound) => new Map([...made, ...bound]));
  });
}

function fold(
  f: Extract<Filter, { kind: 'reduce' | 'foreach' }>,
  scope: Scope,
  input: Result,
): Results {
  return each(values(f.first, scope, input.value), function* (first) {
    // The result is frozen, so that saving the state doesn't copy its value.
    const state = { last: Object.freeze(plain(first)) };
    const step = (bound: Map<string, Json>) => {
      const inner = scope.with(bound);
      const updates = values(f.update, inner, state.last.value);
      state.last = NOTHING;
      return each(updates, function* (value) {
        state.last = Object.freeze(plain(value));
        if (f.kind === 'reduce') return;
        if (f.extract) yield* mapped(values(f.extract, inner, value), plain);
        else yield plain(value);
      });
    };
    const items = values(f.source, scope, input.value);
    for (const result of each(items, (item) => each(bind(f.pattern, item, scope), step)))
      yield result instanceof Wait ? result.keeping(state) : result;
    if (f.kind === 'reduce') yield state.last;
  });
}

function call(name: string, args: readonly Filter[], scope: Scope, input: Result): Results {
  const key = `${name}/${args.length}`;
  const closure = scope.closure(key);
  return closure ? apply(closure, args, scope, input) : builtIn(key, args, scope, input);
}

/**
 * Creates the closure for a filter that is passed to a function. If the filter is only a function's name, reuses
 * that function's closure, so that passing it on repeatedly doesn't build a chain of closures.
 */
function argumentOf(filter: Filter, scope: Scope): Closure {
  const isName = filter.kind === 'call' && filter.args.length === 0;
  const named = isName ? scope.closure(`${filter.name}/0`) : undefined;
  return named ?? { filter, scope, parameters: [], isSingle: isSingle(filter, scope) };
}

function apply(closure: Closure, args: readonly Filter[], scope: Scope, input: Result): Results {
  const functions = new Map<string, Closure>();
  const valued: (readonly [string, Filter])[] = [];
  for (const [i, parameter] of closure.parameters.entries()) {
    const plainName = parameter.replace(/^\$/, '');
    functions.set(`${plainName}/0`, argumentOf(args[i]!, scope));
    if (plainName !== parameter) valued.push([plainName, args[i]!]);
  }
  const depth = scope.depth + 1;
  if (depth > CALLS_MAX) throw new JqError('cannot allocate memory');
  const run = (variables: ReadonlyMap<string, Json>) => {
    const inner = new Scope(closure.scope, variables, functions, depth, scope.pace);
    const results = evaluate(closure.filter, inner, input);
    return depth % CALLS_TOGETHER === 0 ? apart(results) : results;
  };
  if (valued.length === 0) return run(NO_VALUES);
  const bindings = chained(valued, NO_VALUES, ([name, filter], made) =>
    mapped(values(filter, scope, input.value), (value) => new Map([...made, [name, value]])),
  );
  return each(bindings, run);
}

function* pathFunction(key: string, of: Filter, scope: Scope, input: Result): Results {
  switch (key) {
    case 'path/1':
      yield* each(evaluate(of, scope, { value: input.value, path: [] }), function* ({ path }) {
        if (!path) throw new JqError('Invalid path expression');
        yield plain(path);
      });
      return;
    case 'getpath/1':
      yield* mapped(values(of, scope, input.value), (path) => ({
        value: getPath(input.value, pathOf(path)),
        path: input.path && [...input.path, ...pathOf(path)],
      }));
      return;
  }
}

/** Evaluates `limit`, `first` and `isempty`, which may stop reading a filter's results early. */
function* partOf(key: string, args: readonly Filter[], scope: Scope, input: Result): Results {
  switch (key) {
    case 'limit/2':
      for (const count of values(args[0]!, scope, input.value)) {
        if (count instanceof Wait) {
          yield count;
          continue;
        }

        const wanted = { left: Number(count) };
        if (wanted.left <= 0) continue;
        for (const result of evaluate(args[1]!, scope, input)) {
          if (result instanceof Wait) {
            yield result.keeping(wanted);
            continue;
          }

          yield result;
          if (--wanted.left === 0) break;
        }
      }
      return;
    case 'first/1':
      for (const result of evaluate(args[0]!, scope, input)) {
        if (result instanceof Wait) {
          yield result;
          continue;
        }

        yield result;
        return;
      }
      return;
    case 'isempty/1':
      for (const _ of evaluate(args[0]!, scope, input)) {
        if (_ instanceof Wait) {
          yield _;
          continue;
        }

        yield plain(false);
        return;
      }
      yield plain(true);
      return;
  }
}

/** Functions that need filters, not values, as arguments. */
function* builtIn(key: string, args: readonly Filter[], scope: Scope, input: Result): Results {
  switch (key) {
    case 'empty/0':
      return;
    case 'error/0':
      throw new JqError(input.value);
    case 'path/1':
    case 'getpath/1':
      yield* pathFunction(key, args[0]!, scope, input);
      return;
    case 'recurse/1':
    case 'repeat/1':
      yield* follow(input, function* (item) {
        return { shown: true, next: evaluate(args[0]!, scope, item) };
      });
      return;
    case 'until/2':
    case 'while/2':
      yield* follow(input, function* (item) {
        const test = yield* firstOf(values(args[0]!, scope, item.value));
        const holds = test !== undefined && isTrue(test);
        const goes = holds === (key === 'while/2');
        return { shown: holds, next: goes ? evaluate(args[1]!, scope, item) : undefined };
      });
      return;
    case 'range/3':
      yield* range(args, scope, input.value);
      return;
    case 'limit/2':
    case 'first/1':
    case 'isempty/1':
      yield* partOf(key, args, scope, input);
      return;
    case 'env/0':
      yield plain(scope.variable('ENV'));
      return;
    case 'input/0':
    case 'inputs/0':
      yield* readMore(key);
      return;
  }
  if (!NATIVE.has(key)) throw new JqError(`${key} is not defined`);
  yield* mapped(product(args, scope, input.value), (given) =>
    plain(callNative(key, input.value, given)),
  );
}

function* range(args: readonly Filter[], scope: Scope, input: Json): Results {
  for (const given of product(args, scope, input)) {
    if (given instanceof Wait) {
      yield given;
      continue;
    }
    const [from, to, by] = given;
    if (typeof from !== 'number' || typeof to !== 'number' || typeof by !== 'number')
      throw new JqError('Range bounds must be numeric');
    if (by === 0) continue;
    for (let n = from; by > 0 ? n < to : n > to; n += by) {
      if (++scope.pace.steps >= PATIENCE) yield PAUSED;
      yield plain(n);
    }
  }
}

function* readMore(key: string): Results {
  const loop = key === 'inputs/0' ? {} : undefined;
  do {
    const request = new InputRequest(loop);
    yield request;
    const { answer } = request;
    if (answer instanceof JqError) throw answer;
    if (answer === undefined && loop) return;
    if (answer === undefined) throw new JqError('No more inputs');
    yield plain(answer);
  } while (loop);
}

/** Yields every combination of the values that the argument filters produce (their Cartesian product). */
function* product(args: readonly Filter[], scope: Scope, input: Json): Stream<Json[]> {
  if (args.length === 0) {
    yield [];
    return;
  }
  yield* each(values(args.at(-1)!, scope, input), (last) =>
    mapped(product(args.slice(0, -1), scope, input), (before) => [...before, last]),
  );
}

type Computed = Extract<
  Filter,
  { kind: 'text' | 'format' | 'and' | 'or' | 'binary' | 'update' | 'negative' | 'array' | 'object' }
>;

function* compute(f: Computed, scope: Scope, input: Json): Stream<Json> {
  switch (f.kind) {
    case 'text':
      yield* interpolate(f.parts, f.format ?? '@text', scope, input);
      return;
    case 'format':
      yield formatValue(f.name, input);
      return;
    case 'negative':
      yield* each(values(f.of, scope, input), function* (value) {
        if (typeof value !== 'number')
          throw new JqError(`${typeName(value)} (${short(value)}) cannot be negated`);
        yield -value;
      });
      return;
    case 'array':
      yield f.of ? yield* gathered(values(f.of, scope, input), scope) : [];
      return;
    case 'object':
      yield* construct(f.entries, scope, input);
      return;
    case 'and':
    case 'or':
      yield* each(values(f.left, scope, input), function* (left) {
        if (isTrue(left) === (f.kind === 'or')) yield f.kind === 'or';
        else yield* mapped(values(f.right, scope, input), (right) => isTrue(right));
      });
      return;
    case 'binary':
      yield* each(values(f.right, scope, input), (right) =>
        mapped(values(f.left, scope, input), (left) => binary(f.op, left, right)),
      );
      return;
    case 'update':
      yield* update(f.op, f.left, f.right, scope, input);
  }
}

function* interpolate(
  parts: readonly (string | Filter)[],
  format: string,
  scope: Scope,
  input: Json,
): Stream<string> {
  const [first, ...rest] = parts;
  if (first === undefined) {
    yield '';
    return;
  }
  yield* each(interpolate(rest, format, scope, input), function* (tail) {
    if (typeof first === 'string') yield first + tail;
    else yield* mapped(values(first, scope, input), (value) => formatValue(format, value) + tail);
  });
}

function construct(
  entries: readonly (readonly [Filter, Filter])[],
  scope: Scope,
  input: Json,
): Stream<Json> {
  return chained(entries, NO_VALUES, ([keyFilter, valueFilter], made) =>
    each(values(keyFilter, scope, input), (key) => {
      if (typeof key !== 'string') throw new JqError(`Object keys must be strings`);
      return mapped(values(valueFilter, scope, input), (value) => new Map([...made, [key, value]]));
    }),
  );
}

function* pathsOf(f: Filter, scope: Scope, input: Json): Waiting<Path[]> {
  const found = yield* gathered(evaluate(f, scope, { value: input, path: [] }), scope);
  return found.map(({ path }) => {
    if (!path) throw new JqError('Invalid path expression');
    return path;
  });
}

function* update(op: string, left: Filter, right: Filter, scope: Scope, input: Json): Stream<Json> {
  if (op === '|=') {
    let result = input;
    const gone: Path[] = [];
    for (const path of yield* pathsOf(left, scope, input)) {
      const value = yield* firstOf(values(right, scope, getPath(result, path)));
      if (value === undefined) gone.push(path);
      else result = setPath(result, path, value);
    }
    yield deletePaths(result, gone);
    return;
  }
  yield* each(values(right, scope, input), function* (value) {
    let result = input;
    for (const path of yield* pathsOf(left, scope, input)) {
      const before = getPath(result, path);
      const next =
        op === '='
          ? value
          : op === '//='
            ? isTrue(before)
              ? before
              : value
            : binary(op.slice(0, -1), before, value);
      result = setPath(result, path, next);
    }
    yield result;
  });
}
