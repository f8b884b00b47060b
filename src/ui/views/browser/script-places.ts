/** The file and line of a script error. The frame has every script inline, so a stack names only its lines. */

/** A file whose line `first` is at line `at` of the frame's document. It lasts until the next one starts. */
export interface Place {
  readonly at: number;
  readonly file: string;
  readonly first: number;
}

export interface Script {
  /** The text as it is in the frame's document. */
  readonly text: string;
  readonly file: string;
  /** The line of the file on which the text starts. */
  readonly first: number;
}

/** The start of a module in the output of our bundler (guests/javascript/bundler/bundle.ts). */
const MODULE = /function \(module, exports, require\) \{ \/\/ (.+)$/;

export const lineAt = (text: string, index: number) => text.slice(0, index).split('\n').length;

export function placesIn(html: string, scripts: readonly Script[]): Place[] {
  let from = 0;
  return scripts.flatMap(({ text, file, first }) => {
    const index = html.indexOf(`>${text}</script>`, from);
    if (index < 0) return [];
    from = index + text.length;
    const at = lineAt(html, index);
    const modules = text.split('\n').flatMap((line, i) => {
      const source = MODULE.exec(line)?.[1];
      return source ? { at: at + i + 1, file: source, first: 1 } : [];
    });
    return [{ at, file, first }, ...modules];
  });
}

/** The innermost place of a stack that isn't in a package, or else the innermost one. */
export function placeOf(stack: string, places: readonly Place[]): string | undefined {
  const found = [...stack.matchAll(/about:srcdoc[^:\s]*:(\d+)/g)].flatMap(([, line]) => {
    const place = places.findLast(({ at }) => at <= Number(line));
    return place ? `${place.file}:${Number(line) - place.at + place.first}` : [];
  });
  return found.find((place) => !place.includes('node_modules/')) ?? found[0];
}
