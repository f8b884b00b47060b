/**
 * Warnings about what other slide tools or labs would render, but a slide shows as it is written.
 * Untranslated: its messages are for authors.
 */
import {
  htmlWithTables,
  namesOf,
  type markdownNodes,
  type Problems,
} from '../../../labs/markdown.ts';

type Node = ReturnType<typeof markdownNodes>[number];

const DRAWING = /^\{?(mermaid|plantuml|puml|dot|graphviz|d2|ditaa|tikz|math|katex|vega)\b/i;
const TAG =
  /<\/?(a|audio|b|br|center|details|div|em|font|h\d|i|iframe|img|kbd|ol|p|script|span|strong|style|su[bp]|svg|table|u|ul|v-clicks?|video)(\s[^<>]{0,500})?\/?>/i;
const AS_TEXT: readonly (readonly [RegExp, string])[] = [
  [TAG, 'HTML is shown as text; use Markdown'],
  [/!\[[^\]]{0,200}\]\(data:/i, 'an image in a data: URL is shown as text; link to a file'],
  [/\$\$|\$[^$]{0,100}\\[a-z]{2}[^$]{0,100}\$/, 'a formula is shown as text; use an image'],
  [/\[\^[\w-]{1,40}\]/, 'a footnote is shown as text'],
  [/~~[^~\s][^~]{0,200}~~/, 'strikethrough is shown as text'],
  [/^\s*(:::|::\w+::)/, 'columns and ::: blocks are shown as text'],
];
const DELIMITER_ROW = /^(?=.*\|)(?=.*-)[\s|:-]+$/;

export function adviseOnUnrendered(node: Node, problems: Problems): void {
  const line = node.start + 1;
  if (node.kind === 'fence') {
    const name = node.word.toLowerCase();
    if (DRAWING.test(name))
      problems.advise(line, `this ${name} block is shown as code; use a picture block or an image`);
    else if (name !== 'picture' && namesOf('block').some((known) => known === name))
      problems.advise(line, `this ${name} block is shown as code, because only labs have them`);
  }
  if (node.kind !== 'paragraph' && node.kind !== 'heading') return;
  const lines = node.text.split('\n');
  for (const [i, text] of lines.entries()) {
    const prose = text.replace(/`[^`]*`|\\[<$[~]/g, '');
    for (const [pattern, advice] of AS_TEXT)
      if (pattern.test(prose)) problems.advise(line + i, advice);
  }
  adviseOnTable(lines, line, problems);
}

const cellCount = (row: string) =>
  row
    .trim()
    .replace(/^\||\\\||\|$/g, '')
    .split('|').length;

export function adviseOnTable(lines: readonly string[], line: number, problems: Problems): void {
  const delimiter = lines.findIndex((text) => DELIMITER_ROW.test(text));
  const first = delimiter > 0 ? delimiter - 1 : lines.findIndex((text) => /^\s*\|.*\|/.test(text));
  if (first < 0) return;
  if (!htmlWithTables(lines.join('\n')).includes('<table>'))
    return problems.advise(
      line + first,
      'this table is shown as text: it needs a header, a row such as |---|---| with as many cells, and no blank lines',
    );
  for (let i = delimiter + 1; i < lines.length; i++)
    if (cellCount(lines[i]!) > cellCount(lines[first]!))
      problems.advise(
        line + i,
        'this row has more cells than the header, so some are hidden; write a | in a cell as \\|',
      );
}
