/** Translation of one source file (JavaScript, TypeScript or JSX) to the body of a CommonJS module. */
import type { AnyNode, Program } from 'acorn';
import { transform } from 'sucrase';
import { BoundedParser } from '../bounded-parser.ts';
import { NotSimulated } from '../fault.ts';
import { TypeScriptError, withoutTypes } from '../typescript.ts';

/** A mistake in the project, which the real bundler would also reject. */
export class BuildError extends Error {}

/** Replacement texts for expressions such as `process.env.NODE_ENV`. */
export type Defines = ReadonlyMap<string, string>;

const parse = (text: string, sourceType: 'script' | 'module') =>
  BoundedParser.parse(text, {
    ecmaVersion: 'latest',
    sourceType,
    allowReturnOutsideFunction: true,
  });

export function toCommonJs(source: string, file: string, defines: Defines) {
  try {
    const isPackage = /\/node_modules\/.*js$/.test(file);
    const options = {
      isCommon: false,
      jsx: 'automatic',
      isJavaScript: !/tsx?$/.test(file),
    } as const;
    const text = isPackage ? source : withoutTypes(source, file, options);
    const isModule = !isPackage || /(^|[;}])[ \t]*(import|export)\b\s*[\w{*'"]/m.test(text);
    const tree = parse(text, isModule ? 'module' : 'script');
    const scanned = scan(text, tree, defines);
    const code = isModule
      ? transform(scanned.code, { transforms: ['imports'], disableESTransforms: true }).code
      : scanned.code;
    return { ...scanned, code };
  } catch (error) {
    if (error instanceof TypeScriptError)
      throw new BuildError(`${file}:${error.line}:${error.column}: ${error.message}`);
    if (error instanceof SyntaxError) throw new BuildError(`${file}: ${error.message}`);
    throw error instanceof NotSimulated ? error : new NotSimulated(`the syntax of ${file}`);
  }
}

/** Applies the defines, and lists the imported modules with the names that are used of each. */
function scan(text: string, tree: Program, defines: Defines) {
  const imports = new Map<string, string[]>();
  const edits: [node: AnyNode, replacement: string][] = [];
  const textOf = ({ start, end }: AnyNode) => text.slice(start, end);
  const stack: [node: AnyNode, isInFunction: boolean][] = [[tree, false]];
  let awaits = false;
  while (stack.length > 0) {
    const [node, isInFunction] = stack.pop()!;
    let children = Object.values(node).flat() as (AnyNode | null | undefined)[];
    const isRequire = node.type === 'CallExpression' && textOf(node.callee) === 'require';
    const source = isRequire ? node.arguments[0] : 'source' in node ? node.source : undefined;
    if (source?.type === 'Literal') {
      const used = (node.type === 'ImportDeclaration' ? node.specifiers : [])
        .filter(
          ({ type, local }) =>
            type !== 'ImportNamespaceSpecifier' && text.includes(local.name, node.end),
        )
        .map((each) => ('imported' in each ? textOf(each.imported) : 'default'));
      imports.set(String(source.value), used);
    } else if (node.type === 'AwaitExpression') awaits ||= !isInFunction;
    else if (node.type === 'IfStatement') {
      // Packages choose between their development and production files this way.
      const operator = /^process\.env\.NODE_ENV ([!=])== .production.$/.exec(
        textOf(node.test),
      )?.[1];
      const isProduction = defines.get('process.env.NODE_ENV') === '"production"';
      if (operator)
        children = [
          node.test,
          isProduction === (operator === '=') ? node.consequent : node.alternate,
        ];
    } else if (/^(MemberExpression|MetaProperty)$/.test(node.type) && node.end - node.start < 100) {
      if (textOf(node) === 'import.meta.glob') throw new NotSimulated('import.meta.glob');
      const replacement = defines.get(textOf(node));
      if (replacement !== undefined) {
        edits.push([node, replacement.startsWith('{') ? `Object(${replacement})` : replacement]);
        continue;
      }
    }
    for (const child of children.reverse())
      if (child?.type) stack.push([child, isInFunction || node.type.includes('Function')]);
  }
  let code = text;
  for (const [{ start, end }, replacement] of edits.sort(([a], [b]) => b.start - a.start))
    code = code.slice(0, start) + replacement + code.slice(end);
  return { code, imports, awaits };
}
