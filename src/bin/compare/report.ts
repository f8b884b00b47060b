/** A comparison as text or HTML, with the two outputs of each difference side by side. */
import { escapeHtml } from '../../labs/markdown.ts';
import type { Comparison } from './comparison.ts';
import { normalized, surplus, type Label } from './judge.ts';
import type { Result } from './shell.ts';

const LABELS: Readonly<Record<Label, string>> = {
  same: 'same',
  status: 'same status only',
  image: 'due to the image',
  chance: 'due to chance',
  unexplained: 'unexplained',
};
/** The lines of an explained difference that the text shows. */
const LINES_SHOWN = 4;

function linesOf({ status, output }: Result): string[] {
  const lines = output === '' ? [] : output.split('\n');
  return status === 0
    ? lines
    : [...lines, status === undefined ? "[didn't end]" : `[exit ${status}]`];
}

/** The lines of a result, each with whether the other result lacks it. */
function marked(own: Result, other: Result) {
  const lines = linesOf(own);
  const extra = new Set(surplus(lines.map(normalized), linesOf(other).map(normalized)));
  return lines.map((text) => ({ text, differs: extra.has(normalized(text)) }));
}

function summaryOf({ rows, unplayed }: Comparison): string {
  const count = (label: string) => rows.filter((row) => row.label === label).length;
  const counts = Object.entries(LABELS).map(([label, words]) => `${count(label)} ${words}`);
  return [...counts, `${unplayed.length} not played`].join(', ');
}

export function textReport(title: string, comparison: Comparison, columns: number): string {
  const width = Math.max(30, Math.floor((columns - 7) / 2));
  const wrapped = (text = '') =>
    text.replace(/\s{3,}/g, '  ').match(new RegExp(`.{1,${width}}`, 'gu')) ?? [];
  const pair = (left?: string, right?: string) => {
    const a = wrapped(left);
    const b = wrapped(right);
    return (a.length > b.length ? a : b).map((_, i) =>
      `    ${(a[i] ?? '').padEnd(width)} | ${b[i] ?? ''}`.trimEnd(),
    );
  };
  const lines = [title, ''];
  for (const { command, label, simulated, real } of comparison.rows) {
    lines.push(`${label.padEnd(12)}${command.replaceAll('\n', `\n${' '.repeat(12)}`)}`);
    if (label === 'same' || label === 'status') continue;
    const differing = (own: Result, other: Result) =>
      marked(own, other).flatMap(({ text, differs }) => (differs ? text : []));
    const left = differing(simulated, real);
    const right = differing(real, simulated);
    const count = Math.max(left.length, right.length);
    const shown = label === 'unexplained' ? count : Math.min(count, LINES_SHOWN);
    lines.push(
      ...(count === 0 ? ['    The same lines, in another order.'] : pair('SIMULATED', 'REAL')),
    );
    for (let i = 0; i < shown; i++) lines.push(...pair(left[i], right[i]));
    if (shown < count) lines.push(`    ... and ${count - shown} more`);
  }
  if (comparison.unplayed.length > 0) lines.push('', 'Not played:');
  for (const { command, reason } of comparison.unplayed)
    lines.push(`  ${command.replace(/\n[^]*/, ' ...')} (${reason})`);
  return [...lines, '', summaryOf(comparison)].join('\n');
}

const STYLE = `:root { color-scheme: light dark; font: 16px/1.4 system-ui, sans-serif }
body { margin: 2rem }
summary { padding: .3rem 0; cursor: pointer }
summary b { display: inline-block; min-width: 10.5rem }
code { white-space: pre-wrap }
table { width: 100%; table-layout: fixed; border-collapse: collapse; margin-bottom: 1rem }
th, td { border: 1px solid #8886; padding: .4rem; text-align: start; vertical-align: top }
pre { margin: 0; overflow-x: auto; font-size: 13px }
mark { color: inherit; background: #e9a20055 }
.unexplained b { color: light-dark(#b3261e, #ff8a80) }`;

export function htmlReport(title: string, comparison: Comparison): string {
  const cell = (own: Result, other: Result) => {
    const lines = marked(own, other).map(({ text, differs }) =>
      differs ? `<mark>${escapeHtml(text)}</mark>` : escapeHtml(text),
    );
    return `<td><pre>${lines.join('\n')}</pre></td>`;
  };
  const rows = comparison.rows.map(
    ({ command, label, simulated, real }) =>
      `<details class="${label}"${label === 'unexplained' ? ' open' : ''}>
<summary><b>${LABELS[label]}</b> <code>${escapeHtml(command)}</code></summary>
<table><tr><th>Simulated</th><th>Real</th></tr><tr>${cell(simulated, real)}${cell(real, simulated)}</tr></table>
</details>`,
  );
  const unplayed = comparison.unplayed.map(
    ({ command, reason }) => `<li><code>${escapeHtml(command)}</code> (${reason})</li>`,
  );
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)}</title><style>${STYLE}</style>
<h1>${escapeHtml(title)}</h1><p>${summaryOf(comparison)}</p>
${rows.join('\n')}
${unplayed.length > 0 ? `<h2>Not played</h2><ul>${unplayed.join('')}</ul>` : ''}
</html>
`;
}
