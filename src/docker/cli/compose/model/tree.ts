/** The raw tree of a Compose file before it becomes a project, and paths into it (compose-go: tree). */
import { GoFloat, newDict, type YamlData, type YamlDict } from '../../../../lib/go-compat/index.ts';

export type Tree = YamlData;
export type TreeDict = YamlDict;

export const isDict = (value: unknown): value is TreeDict =>
  typeof value === 'object' &&
  value !== null &&
  (Object.getPrototypeOf(value) === null || Object.getPrototypeOf(value) === Object.prototype);

interface Step<T> {
  item?: T;
  readonly keys: Map<string, Step<T>>;
}

/**
 * A path to a value in a Compose file, such as `services.web.ports`. It also tracks which rule applies to
 * the value. Rules are registered with `placesOf`, under patterns such as `services.*.ports`.
 */
export class TreePath<T = unknown> {
  private readonly step: Step<T> | undefined;
  private readonly above: TreePath<T> | undefined;
  private readonly key: string;

  constructor(step: Step<T> | undefined, above?: TreePath<T>, key = '') {
    this.step = step;
    this.above = above;
    this.key = key;
  }

  get item(): T | undefined {
    return this.step?.item;
  }

  /**
   * True if a rule may apply to a value nested under this path, as a rule for `services.*.ports` does under
   * `services.web`. If false, a traversal of the Compose file can skip this subtree.
   */
  get leadsOn(): boolean {
    return this.step !== undefined && this.step.keys.size > 0;
  }

  get depth(): number {
    return this.above ? this.above.depth + 1 : 0;
  }

  at(key: string): TreePath<T> {
    const keys = this.step?.keys;
    return new TreePath(keys?.get(key) ?? keys?.get('*'), this, key);
  }

  /** The path in dotted form, such as `services.web.ports`. */
  get text(): string {
    const { above } = this;
    if (!above) return '';
    return above.above ? `${above.text}.${this.key}` : this.key;
  }
}

/**
 * Builds a lookup tree from items keyed by path patterns such as `services.*.ports`. Returns the root path,
 * from which a traversal of the Compose file starts.
 */
export function placesOf<T>(items: Readonly<Record<string, T>>): TreePath<T> {
  const top: Step<T> = { keys: new Map() };
  for (const [pattern, item] of Object.entries(items)) {
    let step = top;
    for (const part of pattern.split('.')) {
      const next = step.keys.get(part) ?? { keys: new Map<string, Step<T>>() };
      step.keys.set(part, next);
      step = next;
    }
    step.item = item;
  }
  return new TreePath(top);
}

/** Deep-copies a YAML tree. Recursion is safe, because nesting depth is limited during parsing. */
export function cloneTree(value: Tree): Tree {
  if (Array.isArray(value)) return value.map(cloneTree);
  if (!isDict(value)) return value;
  const copy = newDict();
  for (const [key, item] of Object.entries(value)) copy[key] = cloneTree(item);
  return copy;
}

export function dictOf(fields: Readonly<Record<string, Tree>>): TreeDict {
  return Object.assign(newDict(), fields);
}

/** Returns a value's Go type name, as Go's `%T` prints it. */
export function goType(value: Tree | undefined): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return '[]interface {}';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'number' || typeof value === 'bigint') return 'int';
  if (value instanceof GoFloat) return value.bits === 32 ? 'float32' : 'float64';
  return isDict(value) ? 'map[string]interface {}' : 'time.Time';
}

/** Formats a value like Go's `%v`. */
export function goText(value: Tree | undefined): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
  if (value instanceof Map) return 'map[]';
  if (!isDict(value)) return String(value);
  const parts = Object.keys(value)
    .toSorted()
    .map((key) => `${key}:${goText(value[key])}`);
  return `map[${parts.join(' ')}]`;
}

/** Formats a value like Go's `%s` verb, which prints an error marker for any value that is not a string. */
export function goWord(value: Tree | undefined): string {
  if (typeof value === 'string') return value;
  if (value === null || value === undefined) return '%!s(<nil>)';
  if (Array.isArray(value)) return `[${value.map(goWord).join(' ')}]`;
  if (!isDict(value)) return `%!s(${goType(value)}=${goText(value)})`;
  const parts = Object.keys(value)
    .toSorted()
    .map((key) => `${key}:${goWord(value[key])}`);
  return `map[${parts.join(' ')}]`;
}

/** Returns the mapping under a key, creating it if needed. */
export function newSection(dict: TreeDict, key: string): TreeDict {
  const known = dict[key];
  if (isDict(known)) return known;
  const made = newDict();
  dict[key] = made;
  return made;
}
