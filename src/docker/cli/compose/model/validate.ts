/** Schema validation of a tree, reporting the most specific error (compose-go: schema). */
import { GoDate, GoFloat, goQuote } from '../../../../lib/go-compat/index.ts';
import { COMPOSE_SPEC, type JsonType, type Rule } from './schema.ts';
import { TreePath, goType, isDict, type Tree, type TreeDict } from './tree.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

/** One validation error. If there are several, the one deepest in the document tree is reported. */
interface Problem {
  readonly path: TreePath;
  readonly text: string;
  /**
   * How deep in the tree the error is. An error about an unknown key counts as one level deeper than its
   * mapping.
   */
  readonly depth: number;
}

function typeOf(value: Tree): JsonType | 'invalid' {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'boolean') return 'boolean';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'number' || typeof value === 'bigint' || value instanceof GoFloat)
    return 'number';
  if (value instanceof GoDate && inRelease(COMPOSE_LOADER).validatesAsJson) return 'string';
  return isDict(value) ? 'object' : 'invalid';
}

const isInteger = (value: Tree): boolean =>
  value instanceof GoFloat ? Number.isInteger(value.value) : true;

function fits(types: readonly JsonType[], value: Tree): boolean {
  const type = typeOf(value);
  if (types.includes(type as JsonType)) return true;
  return type === 'number' && types.includes('integer') && isInteger(value);
}

function typeNames(types: readonly JsonType[]): string {
  const names = types.map((type) => (type === 'object' ? 'mapping' : type)).toSorted();
  const last = names.pop()!;
  return names.length === 0 ? last : `${names.join(', ')} or ${last}`;
}

/** Go-style quoting, but enclosed in single quotes. */
function quoted(text: string): string {
  const inner = goQuote(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'");
  return `'${inner}'`;
}

export function areEqual(one: Tree, other: Tree): boolean {
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => areEqual(item, other[at]!));
  if (isDict(one) && isDict(other)) {
    const keys = Object.keys(one);
    return (
      keys.length === Object.keys(other).length &&
      keys.every((key) => key in other && areEqual(one[key]!, other[key]!))
    );
  }
  const type = typeOf(one);
  const otherType = typeOf(other);
  return type === otherType && (type === 'number' ? Number(one) === Number(other) : one === other);
}

function twice(items: readonly Tree[]): readonly [number, number] | undefined {
  for (const [at, item] of items.entries()) {
    const before = items.findIndex((other) => areEqual(item, other));
    if (before < at) return [before, at];
  }
  return undefined;
}

class Validation {
  /** Returns all violations of a rule in the order found; empty if the value is valid. */
  value(rule: Rule, value: Tree, path: TreePath): Problem[] {
    const type = typeOf(value);
    const complain = (text: string, more = 0): Problem[] => [
      { path, text, depth: path.depth + more },
    ];
    if (type === 'invalid') return complain(`invalid jsonType ${goType(value)}`);
    if (rule.types && !fits(rule.types, value))
      return complain(`must be a ${typeNames(rule.types)}`);
    if (rule.values && !rule.values.includes(value as string))
      return complain(
        rule.values.length === 1
          ? `value must be ${quoted(rule.values[0]!)}`
          : `value must be one of ${rule.values.map(quoted).join(', ')}`,
      );
    const found: Problem[] = [];
    if (isDict(value)) found.push(...this.mapping(rule, value, path));
    else if (Array.isArray(value)) found.push(...this.list(rule, value, path));
    else if (typeof value === 'string' && rule.pattern && !rule.pattern.test(value))
      found.push(
        ...complain(`${quoted(value)} does not match pattern ${quoted(rule.pattern.source)}`),
      );
    const number = type === 'number' ? Number(value) : undefined;
    if (number !== undefined && number < (rule.minimum ?? -Infinity))
      found.push(...complain(`must be greater than or equal to ${rule.minimum!}`));
    if (number !== undefined && number > (rule.maximum ?? Infinity))
      found.push(...complain(`must be less than or equal to ${rule.maximum!}`));
    if (rule.oneOf) found.push(...this.oneOf(rule.oneOf, value, path));
    return found;
  }

  private mapping(rule: Rule, dict: TreeDict, path: TreePath): Problem[] {
    const found: Problem[] = [];
    const missing = (rule.required ?? []).filter((key) => !(key in dict));
    if (missing.length > 0) {
      const names = missing.map(quoted).join(', ');
      const what = missing.length === 1 ? 'missing property' : 'missing properties';
      found.push({ path, text: `${what} ${names}`, depth: path.depth });
    }
    const unknown: string[] = [];
    for (const [key, value] of Object.entries(dict)) {
      const own = rule.fields && Object.hasOwn(rule.fields, key) ? [rule.fields[key]!] : [];
      const patterns = (rule.patterns ?? []).filter(([pattern]) => pattern.test(key));
      const rules = [...own, ...patterns.map(([, each]) => each)].filter(
        ({ isNew }) => !isNew || inRelease(COMPOSE_LOADER).knowsNewKeys,
      );
      for (const each of rules) found.push(...this.value(each, value, path.at(key)));
      if (rules.length === 0 && rule.isClosed) unknown.push(key);
    }
    if (inRelease(COMPOSE_LOADER).validatesAsJson) unknown.sort();
    if (unknown.length > 0)
      found.push({
        path,
        text: `additional properties ${unknown.map(quoted).join(', ')} not allowed`,
        depth: path.depth + 1,
      });
    return found;
  }

  private list(rule: Rule, items: readonly Tree[], path: TreePath): Problem[] {
    const found: Problem[] = [];
    const pair = rule.isUnique ? twice(items) : undefined;
    if (pair)
      found.push({
        path,
        text: `items at ${pair[0]} and ${pair[1]} are equal`,
        depth: path.depth,
      });
    if (rule.items)
      for (const [at, item] of items.entries())
        found.push(...this.value(rule.items, item, path.at(String(at))));
    return found;
  }

  private oneOf(rules: readonly Rule[], value: Tree, path: TreePath): Problem[] {
    const found: Problem[] = [];
    const fitting: number[] = [];
    for (const [at, rule] of rules.entries()) {
      const problems = this.value(rule, value, path);
      if (problems.length === 0) fitting.push(at);
      else found.push(...problems);
    }
    if (fitting.length === 0) return found;
    if (fitting.length === 1) return [];
    const text = `oneOf failed, subschemas ${fitting[0]!}, ${fitting[1]!} matched`;
    return [{ path, text, depth: path.depth }];
  }
}

function notJson(value: Tree): GoFloat[] {
  if (value instanceof GoFloat) return Number.isFinite(value.value) ? [] : [value];
  return Array.isArray(value) || isDict(value) ? Object.values<Tree>(value).flatMap(notJson) : [];
}

/** Returns the error message, or undefined if the tree is valid. */
export function validateTree(dict: TreeDict): string | undefined {
  const [odd] = inRelease(COMPOSE_LOADER).validatesAsJson ? notJson(dict) : [];
  if (odd) return `json: unsupported value: ${String(odd)}`;
  let worst: Problem | undefined;
  for (const problem of new Validation().value(COMPOSE_SPEC, dict, new TreePath(undefined)))
    if (!worst || problem.depth > worst.depth) worst = problem;
  return worst && `${worst.path.text} ${worst.text}`;
}
