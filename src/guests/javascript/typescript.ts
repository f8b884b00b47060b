/**
 * TypeScript without its types: what `tsc`, `ts-node` and `tsx` make of a text, by sucrase. Types are not checked.
 * Differs: decorators and namespaces are not simulated, and newer syntax stays as it is written.
 */
import { transform, type Transform } from 'sucrase';
import { NotSimulated } from './fault.ts';
import { mismatchedTag } from './jsx-tags.ts';

/** Of brackets within brackets: the reader calls itself for each. */
const DEPTH_MAX = 300;

export interface TypeScriptOptions {
  /** Imports become calls of `require`. */
  readonly isCommon: boolean;
  /** `jsx` of the settings; without it JSX is left alone. */
  readonly jsx?: 'automatic' | 'classic' | undefined;
  /** `import x from` reads `default` only of modules that have one. */
  readonly interop?: boolean;
  /** The file is JavaScript that may contain JSX. */
  readonly isJavaScript?: boolean;
}
export class TypeScriptError extends Error {
  readonly line: number;
  readonly column: number;

  constructor(text: string, line: number, column: number) {
    super(text);
    this.line = line;
    this.column = column;
  }
}

function refuseDeep(text: string): void {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const letter = text[i]!;
    if ('([{'.includes(letter)) depth++;
    else if (')]}'.includes(letter)) depth--;
    if (depth > DEPTH_MAX) throw new NotSimulated('very deeply nested TypeScript');
  }
}

const PATTERNS: readonly (readonly [RegExp, string])[] = [
  [/^\s*@\w+[\w.]*(?:\(|\s*$|\s+(?:export|class|public|private|readonly|\w+\())/m, 'decorators'],
  [/^\s*(?:export\s+)?namespace\s+\w+/m, 'namespaces'],
];

export function withoutTypes(text: string, file: string, options: TypeScriptOptions): string {
  refuseDeep(text);
  const isJsx = options.isJavaScript || file.endsWith('x');
  const transforms: Transform[] = options.isJavaScript ? [] : ['typescript'];
  if (options.isCommon) transforms.push('imports');
  if (isJsx && options.jsx !== undefined) transforms.push('jsx');
  for (const [pattern, what] of PATTERNS) {
    const plain = text.replace(/`[^`]*`|\/\*[^]*?\*\//g, '');
    if (pattern.test(plain)) throw new NotSimulated(`${what} of TypeScript (${file})`);
  }
  try {
    const { code } = transform(text, {
      transforms,
      filePath: file,
      production: true,
      disableESTransforms: true,
      jsxRuntime: options.jsx ?? 'preserve',
      enableLegacyTypeScriptModuleInterop: options.interop === false,
    });
    const wrong = transforms.includes('jsx') && mismatchedTag(text, { transforms });
    if (wrong) throw new TypeScriptError(wrong.message, wrong.line, wrong.column);
    return code;
  } catch (error) {
    if (error instanceof TypeScriptError) throw error;
    if (error instanceof RangeError)
      throw new NotSimulated('very large or very deeply nested TypeScript');
    const { message, loc } = error as { message: string; loc?: { line: number; column: number } };
    const plain = message.replace(/^Error transforming [^:]*: /, '').replace(/ \(\d+:\d+\)$/, '');
    const [, line = '1', column = '1'] = /\((\d+):(\d+)\)$/.exec(message) ?? [];
    throw new TypeScriptError(plain, loc?.line ?? Number(line), loc?.column ?? Number(column));
  }
}
