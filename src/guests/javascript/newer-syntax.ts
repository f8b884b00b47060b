/** Syntax that old versions of Node lack, and the errors that they give for it. */
import type { AnyNode, Program, Token } from 'acorn';

export interface Feature {
  /** The first version of Node that has it, such as 1206 for 12.6. */
  readonly since: number;
  /** The edition of ECMAScript that has it. */
  readonly year: number;
  /** Where an older parser stops, and the token that it names. It names none that it can't read. */
  readonly at: number;
  readonly length: number;
  readonly isToken: boolean;
}

/** Every feature here is in Node 16.11. */
export const NEWEST = 1611;
/** Ends a file in which the real compiler would have replaced such syntax. */
export const COMPILED_MARK = '// Drydock keeps syntax that tsc would rewrite for the target.\n';

/** NaN for a text that is no version. */
export function versionNumber(version: string): number {
  const [major = NaN, minor = 99] = version.split('.').map(Number);
  return major * 100 + minor;
}

function inToken(text: string, { type, start, end }: Token, node: number): Feature | undefined {
  if (type.label === 'template' || type.label === 'invalidTemplate') return undefined;
  const raw = text.slice(start, end);
  const found = (since: number, year: number, skipped: number, length: number, isToken = true) => ({
    since,
    year,
    at: start + skipped,
    length,
    isToken,
  });
  if (raw === '?.' || raw === '??') return found(1400, 2020, 1, 1);
  if (raw === '??=' || raw === '||=' || raw === '&&=')
    return node >= 1400 ? found(1500, 2021, 0, 3) : found(1500, 2021, raw === '??=' ? 1 : 2, 1);
  if (type.label === 'privateId') return found(1200, 2022, 0, 1, false);
  if (type.label === 'num' && raw.includes('_'))
    return found(1205, 2021, 0, raw.indexOf('_'), false);
  if (type.label === 'num' && raw.endsWith('n')) return found(1004, 2020, 0, raw.length - 1, false);
  return undefined;
}

function inNode(text: string, found: AnyNode): Feature | undefined {
  const next = (since: number, year: number, from: number) => {
    const at = from + Math.max(0, text.slice(from).search(/\S/));
    return { since, year, at, length: 1, isToken: true };
  };
  if (found.type === 'CatchClause' && !found.param) return next(1000, 2019, found.body.start);
  if (found.type === 'PropertyDefinition' && !found.computed)
    return next(1200, 2022, found.key.end);
  if (found.type === 'StaticBlock') return next(NEWEST, 2022, found.start + 'static'.length);
  if (found.type === 'MethodDefinition' && found.key.type === 'PrivateIdentifier')
    return next(1406, 2022, found.key.end);
  return undefined;
}

/** All such syntax in a text, in order. Where the error is depends on the version, `node`. */
export function featuresIn(
  text: string,
  program: Program,
  tokens: readonly Token[],
  node: number,
): Feature[] {
  const features = tokens.flatMap((token) => inToken(text, token, node) ?? []);
  const open: object[] = [program];
  for (let each = open.pop(); each; each = open.pop()) {
    const feature = inNode(text, each as AnyNode);
    if (feature) features.push(feature);
    for (const part of Object.values(each) as unknown[])
      if (part && typeof part === 'object') open.push(part);
  }
  return features.sort((a, b) => a.at - b.at);
}

export function featureError(text: string, { at, length, isToken }: Feature, node: number): string {
  if (!isToken) return 'Invalid or unexpected token';
  const token = text.slice(at, at + length);
  return `Unexpected token ${node < 1211 ? token : `'${token}'`}`;
}
