/** The placeholder's page, as HTML for browsers, JSON for front ends, and plain text for `curl`. */
import { resultOf, type Counter } from './counters.ts';

export interface Page {
  /** The name of the replaced app. */
  readonly placeholder: string;
  readonly reason: string;
  readonly status: 'UP' | 'DOWN';
  readonly counters: readonly Counter[];
  readonly details: Readonly<Record<string, string>>;
}

const STYLE = `:root{color-scheme:light dark;font:15px/1.45 system-ui,sans-serif;background:Canvas}
body{max-width:44rem;margin:1rem auto;padding:0 1rem;overflow-wrap:anywhere}
header{border:2px dashed #b7791f;border-radius:8px;padding:.75rem 1rem;background:#b7791f1f}
h1{font-size:1.25rem;margin:0}p{margin:.4rem 0 0}ul{padding:0;list-style:none}
li{border-left:4px solid #2f9e5b;padding:.2rem .75rem;margin:.5rem 0}li.failed{border-color:#e5484d}
dl{display:grid;grid-template-columns:max-content 1fr;gap:.3rem 1rem}dt{opacity:.75}dd{margin:0}`;

const escape = (text: string) => text.replace(/[&<>]/g, (char) => `&#${char.charCodeAt(0)};`);

export function render(page: Page, type: string): string {
  if (type === 'application/json') return `${JSON.stringify(page)}\n`;
  const title = `Placeholder for ${page.placeholder}`;
  const intro = [`This is not the real app. ${page.reason}`];
  if (page.status === 'DOWN') intro.push('It is failing because of "chaos placeholder fail".');
  const details = Object.entries(page.details);
  if (type === 'text/plain') {
    const rows = [
      ...page.counters.map((counter) => [counter.store, resultOf(counter)]),
      ...details,
    ];
    return [title, ...intro, ...rows.map((row) => row.join(': ')), ''].join('\n');
  }
  const counters = page.counters.map(
    (counter) =>
      `<li${counter.error === undefined ? '' : ' class="failed"'}>${escape(counter.store)}<br><b>${escape(resultOf(counter))}</b></li>`,
  );
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>${escape(title)}</title><style>${STYLE}</style>
<header><h1>${escape(title)}</h1>${intro.map((text) => `<p>${escape(text)}</p>`).join('')}</header>
<ul>${counters.join('')}</ul>
<dl>${details.map(([name, value]) => `<dt>${name}</dt><dd>${escape(value)}</dd>`).join('\n')}</dl></html>
`;
}
