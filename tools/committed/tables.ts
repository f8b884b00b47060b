/** The manual's tables of `chaos` verbs and of real mode's options, from the definitions behind their help. */
import { readFileSync } from 'node:fs';
import { FLAGS } from '../../src/backend/options.ts';
import { CHAOS_VERBS } from '../../src/sim/loop/chaos/verbs.ts';
import { generatedPage, pathOf, type Files } from './generator.ts';

const START = generatedPage('tables', '');
const END = '<!-- End of table. -->';

const code = (text: string) => text && `\`${text}\``;

/** Help text as Markdown: capitalized, with quoted words, flags and patterns as code. */
const prose = (help: string) =>
  help
    .replace(/^./, (first) => first.toUpperCase())
    .replaceAll(/"(.+?)"|--[\w-]+|\*[\w.]+/g, (all, quoted?: string) => code(quoted ?? all));

/** The page, with a new table between its two markers. */
function withTable(page: string, head: string[], rows: string[][]): Files {
  const text = readFileSync(pathOf(page), 'utf8').replaceAll('\r\n', '\n');
  const start = text.indexOf(START);
  const end = text.indexOf(END);
  if (start < 0 || end < start) throw new Error(`${page} needs the lines\n${START}${END}`);
  const line = (cells: string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |\n`;
  const table = `${line(head)}${'|---'.repeat(head.length)}|\n${rows.map(line).join('')}`;
  return { [page]: `${text.slice(0, start)}${START}\n${table}\n${text.slice(end)}` };
}

export const tablesFiles = (): Files => ({
  ...withTable(
    'docs/reference/chaos.md',
    ['Command', 'Effect'],
    [...CHAOS_VERBS.values()].map(({ usage, summary }) => [code(usage), prose(summary)]),
  ),
  ...withTable(
    'docs/operate/real-options.md',
    ['Option', 'Meaning'],
    FLAGS.map(([name, value, preset, help]) => [
      code(`--${name} ${value}`.trim()),
      prose(help) + (preset && ` (default ${code(preset)})`),
    ]),
  ),
});
