/** Source files as syntax trees, for the message extractor and the lint. */
import { globSync, readFileSync } from 'node:fs';
import { parseSync, visitorKeys, type Node } from 'oxc-parser';

export interface Source {
  readonly file: string;
  readonly text: string;
}

/** The TypeScript files under some folders, without tests. */
export function readSources(folders: readonly string[], wanted = /./): Source[] {
  return globSync(folders.map((folder) => `${folder}/**/*.{ts,tsx}`))
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => wanted.test(file))
    .filter((file) => !/\.(test|d)\.tsx?$|\/(testdata|node_modules)\//.test(file))
    .toSorted()
    .map((file) => ({ file, text: readFileSync(file, 'utf8') }));
}

export const lineAt = (text: string, offset: number): number =>
  text.slice(0, offset).split('\n').length;

/** Visits each node with its ancestors, nearest first. A visit that returns `false` skips the node's children. */
export function walk(
  { file, text }: Source,
  visit: (node: Node, ancestors: readonly Node[]) => boolean | void,
): void {
  const ancestors: Node[] = [];
  const enter = (node: Node) => {
    if (visit(node, ancestors) === false) return;
    ancestors.unshift(node);
    for (const key of visitorKeys[node.type] ?? []) {
      const value = Reflect.get(node, key) as Node | (Node | null)[] | null;
      if (Array.isArray(value)) {
        for (const child of value) if (child) enter(child);
      } else if (value) enter(value);
    }
    ancestors.shift();
  };
  enter(parseSync(file, text, { preserveParens: false }).program);
}

/** The name of a variable, property, attribute, element or called function. */
export function nameOf(node: Node | undefined): string {
  switch (node?.type) {
    case 'Identifier':
    case 'JSXIdentifier':
      return node.name;
    case 'Literal':
      return String(node.value);
    case 'MemberExpression':
      return nameOf(node.computed ? node.object : node.property);
    case 'CallExpression':
    case 'NewExpression':
      return nameOf(node.callee);
    case 'TaggedTemplateExpression':
      return nameOf(node.tag);
    case 'Property':
      return nameOf(node.key);
    case 'JSXAttribute':
      return nameOf(node.name);
    case 'JSXElement':
      return nameOf(node.openingElement.name);
    case 'ChainExpression':
    case 'TSNonNullExpression':
      return nameOf(node.expression);
    default:
      return '';
  }
}
