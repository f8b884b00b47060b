/** Tables that are too wide for the guide. Each row becomes a block, with a labeled line for each cell. */

/** The guide's width, and a cell's padding, in characters. */
const WIDTH = 40;
const PADDING = 2;

const longestWord = ({ textContent }: Element) =>
  textContent.split(/\s+/).reduce((most, word) => Math.max(most, word.length), 0);

function stackIfWide(table: Element): void {
  const rows = [...table.querySelectorAll('tr')].map((row) => [...row.children]);
  const [head = [], ...body] = rows;
  const width = head.reduce(
    (sum, _, i) =>
      sum + PADDING + rows.reduce((most, row) => Math.max(most, longestWord(row[i]!)), 0),
    0,
  );
  if (width <= WIDTH || body.length === 0) return;
  table.className = 'stacked';
  table.removeAttribute('tabindex');
  table.querySelector('thead')!.remove();
  for (const row of body)
    for (const [i, cell] of row.entries()) {
      const [label, value] = ['b', 'span'].map((name) => table.ownerDocument.createElement(name));
      label!.append(...head[i]!.cloneNode(true).childNodes);
      value!.append(...cell.childNodes);
      cell.append(label!, ' ', value!);
    }
}

/** `html` must already be sanitized. */
export function withStackedTables(html: string): string {
  if (!html.includes('<table')) return html;
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  for (const table of body.querySelectorAll('table')) stackIfWide(table);
  return body.innerHTML;
}
