/** The lists of requirements in `pyproject.toml`. */

/** A string or a comment. Both can contain brackets, as in "uvicorn[standard]". */
const PART = /"([^"\n]*)"|'([^'\n]*)'|#.*|\]/g;

/** The strings of the first list with this key, or undefined if there is none. */
export function tomlList(text: string, key: 'dependencies' | 'dev'): string[] | undefined {
  const start = new RegExp(`^${key}\\s*=\\s*\\[`, 'm').exec(text);
  if (!start) return undefined;
  const found: string[] = [];
  for (const [part, double, single] of text.slice(start.index + start[0].length).matchAll(PART)) {
    if (part === ']') break;
    const item = double ?? single;
    if (item) found.push(item);
  }
  return found;
}
