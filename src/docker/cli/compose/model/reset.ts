/**
 * `!reset` and `!override` (compose-go: reset). Values tagged this way in a later file are removed from the
 * earlier files before the merge.
 */
import { Nesting } from '../../../../lib/base/index.ts';
import {
  YAML_DEPTH_MAX,
  YAML_TOO_DEEP,
  YamlError,
  goQuote,
  type YamlNode,
} from '../../../../lib/go-compat/index.ts';
import { ValueError } from '../../value-error.ts';
import { isDict, type Tree } from './tree.ts';

/** Maximum number of YAML nodes that aliases may expand to. A few lines of nested aliases can yield billions. */
const ALIASED_MAX = 300_000;

type TreePath = readonly string[];
const pathText = (path: TreePath) => path.join('.');

export class Resets {
  private readonly places: TreePath[] = [];
  private readonly visited = new Map<YamlNode, TreePath[]>();
  /**
   * Limits the recursion depth. Expanding nested YAML aliases can go deep even when the source text is
   * shallow.
   */
  private readonly nesting = new Nesting(YAML_DEPTH_MAX, () => new YamlError(YAML_TOO_DEEP));
  private aliasDepth = 0;
  private aliased = 0;

  /** Returns the node with reset values removed and aliases expanded. */
  resolve(node: YamlNode, given: TreePath = []): YamlNode | undefined {
    // A YAML merge key (`<<`) is not part of a value's path.
    const merge = given.indexOf('<<', 1);
    const path = merge < 0 ? given : given.toSpliced(merge, 1);
    if (this.aliasDepth > 0 && ++this.aliased > ALIASED_MAX)
      throw new YamlError('document contains excessive aliasing');
    if (node.kind === 'alias') {
      this.checkCycle(node.target!, path);
      this.aliasDepth++;
      const resolved = this.resolve(node.target!, path);
      this.aliasDepth--;
      return resolved;
    }
    if (node.tag === '!reset' || node.tag === '!override') this.places.push(path);
    if (node.tag === '!reset') return undefined;
    if (node.tag === '!override') return node;
    if (node.kind !== 'scalar')
      node.content = this.nesting.within(() =>
        node.kind === 'mapping' ? this.entries(node, path) : this.items(node, path),
      );
    return node;
  }

  private items({ content }: YamlNode, path: TreePath): YamlNode[] {
    return content.flatMap((item, at) => this.resolve(item, [...path, String(at)]) ?? []);
  }

  private entries({ content }: YamlNode, path: TreePath): YamlNode[] {
    const lines = new Map<string, number>();
    const kept: YamlNode[] = [];
    for (let at = 0; at < content.length; at += 2) {
      const key = content[at]!;
      const before = lines.get(key.value);
      if (before !== undefined)
        throw new ValueError(
          `line ${key.line}: mapping key ${goQuote(key.value)} already defined at line ${before}`,
        );
      lines.set(key.value, key.line);
      const value = this.resolve(content[at + 1]!, [...path, key.value]);
      if (value) kept.push(key, value);
    }
    return kept;
  }

  private checkCycle(node: YamlNode, path: TreePath): void {
    const before = this.visited.get(node) ?? [];
    for (const other of before) {
      if (path.includes('<<') || other.includes('<<')) continue;
      const [long, short] = path.length > other.length ? [path, other] : [other, path];
      const isWithin = long.length > short.length && short.every((part, at) => part === long[at]);
      if (isWithin && !areOfTwoServices(path, other))
        throw new ValueError(
          `cycle detected: node at path ${pathText(path)} references node at path ${pathText(other)}`,
        );
    }
    this.visited.set(node, [...before, path]);
  }

  /** Removes the values at the paths tagged `!reset` or `!override` from a tree. */
  apply(tree: Tree): void {
    if (this.places.length === 0) return;
    const isReset = (path: TreePath) =>
      this.places.some(
        (place) =>
          place.length === path.length &&
          place.every((part, at) => part === '*' || part === path[at]),
      );
    const walk = (value: Tree, path: TreePath): void => {
      if (Array.isArray(value))
        for (const [at, item] of value.entries()) walk(item, [...path, `[${at}]`]);
      if (!isDict(value)) return;
      for (const [key, item] of Object.entries(value)) {
        const next = [...path, key];
        if (isReset(next)) delete value[key];
        else walk(item, next);
      }
    };
    walk(tree, []);
  }
}

function areOfTwoServices(one: TreePath, other: TreePath): boolean {
  const at = one.findIndex((part, index) => part === 'services' && other[index] === 'services');
  return at >= 0 && one[at + 1] !== other[at + 1];
}
