/** Markdown of others, made fit to stand between the blocks of a lab. */

const FENCE = /^ {0,3}(`{3,}(?!.*`)|~{3,})/;

/** Each line with what it is. A fence that is never closed ends with the text. */
function* linesOf(text: string): Generator<readonly [string, 'prose' | 'fence' | 'inside']> {
  let open: string | undefined;
  for (const line of text.split('\n')) {
    if (open === undefined) {
      open = FENCE.exec(line)?.[1];
      yield open === undefined ? [line, 'prose'] : [line, 'fence'];
    } else {
      const mark = line.trim();
      if (mark.length >= open.length && mark === open[0]!.repeat(mark.length)) open = undefined;
      yield [line, 'inside'];
    }
  }
  if (open !== undefined) yield [open, 'inside'];
}

/** Its headings are below those of steps, and its fences lose their language: `file` would mean something. */
export function asProse(text: string): string {
  const lines = [...linesOf(text.trim())].map(([line, kind]) => {
    if (kind === 'fence') return FENCE.exec(line)![0];
    return kind === 'prose' ? line.replace(/^##? /, '### ') : line;
  });
  return lines.join('\n');
}

/** What stands before the first heading that begins so, then each with its text. A comment in a fence is none. */
export function byHeadings(text: string, start: string): string[] {
  const parts: string[][] = [[]];
  for (const [line, kind] of linesOf(text)) {
    if (kind === 'prose' && line.startsWith(start)) parts.push([]);
    parts.at(-1)!.push(line);
  }
  return parts.map((lines) => lines.join('\n'));
}

interface Fenced {
  readonly start: number;
  readonly end: number;
  readonly indent: number;
  readonly info: string;
  readonly inside: string;
}

/** Blocks as people write them: indented at will, and closed at the end of any line. */
export function* fencesOf(text: string): Generator<Fenced> {
  const openings = /^( *)(`{3,}|~{3,})([^\n`]*)\n/gm;
  // To look for their ends again would read the rest of the text once for each.
  const unclosed = new Set<string>();
  for (let found = openings.exec(text); found; found = openings.exec(text)) {
    const [, indent = '', mark = '', info = ''] = found;
    const closings = new RegExp(`${mark}\`* *$`, 'gm');
    closings.lastIndex = openings.lastIndex;
    const closing = unclosed.has(mark) ? null : closings.exec(text);
    if (!closing) {
      unclosed.add(mark);
      continue;
    }
    let last = closing.index;
    while (text[last - 1] === ' ') last--;
    const inside = text.slice(openings.lastIndex, last).replace(/\n$/, '');
    openings.lastIndex = closings.lastIndex;
    yield { start: found.index, end: closings.lastIndex, indent: indent.length, info, inside };
  }
}
