/** The check that JSX tags are closed by their own names, which sucrase leaves out. */
import { getFormattedTokens, type Options } from 'sucrase';

/** Returns the first closing tag that doesn't match, with esbuild's message. Columns start at 0. */
export function mismatchedTag(text: string, options: Options) {
  if (!text.includes('</')) return undefined;
  const lines = text.split('\n');
  // Each row starts with a token's range and its kind.
  const rows = getFormattedTokens(text, options).matchAll(/^(\d+):(\d+)-\S+ +(\S+)/gm);
  const tokens = [...rows].map(([, line, column, kind]) => ({
    line: Number(line),
    column: Number(column) - 1,
    kind,
  }));
  const nameOf = ({ line, column }: (typeof tokens)[number]) =>
    /^[^\s<>/{]*/.exec(lines[line - 1]!.slice(column))![0];
  const open: string[] = [];
  for (const [i, { kind }] of tokens.entries()) {
    const isSelfClosing =
      kind === 'jsxTagEnd' && tokens[i - 1]!.kind === '/' && tokens[i - 2]!.kind !== 'jsxTagStart';
    if (isSelfClosing) open.pop();
    if (kind !== 'jsxTagStart') continue;
    if (tokens[i + 1]!.kind !== '/') {
      open.push(nameOf(tokens[i + 1]!));
      continue;
    }
    const closing = tokens[i + 2]!;
    const name = nameOf(closing);
    const opening = open.pop();
    if (name !== opening)
      return {
        ...closing,
        message: `Unexpected closing ${tagOf(name)} does not match opening ${tagOf(opening)}`,
      };
  }
  return undefined;
}

const tagOf = (name = '') => (name === '' ? 'fragment tag' : `"${name}" tag`);
