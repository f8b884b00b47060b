/** Tests for the URLs in a lesson's text that open the built-in browser. */
import { expect, test } from 'vitest';
import { withLocalLinks } from './local-links.ts';

test.each([
  ['Open http://localhost:8080.', 'http://localhost:8080'],
  ['Open http://localhost:8080: it works', 'http://localhost:8080'],
  ['(http://127.0.0.1/a.html?b=1&amp;c=2), then', 'http://127.0.0.1/a.html?b=1&amp;c=2'],
  ['<code translate="no">http://db.localhost/</code>', 'http://db.localhost/'],
  ['http://localhost/"title="x', 'http://localhost/'],
  ['<code>curl http://localhost</code>', undefined],
  ['<pre><code>http://localhost</code></pre>', undefined],
  ['http://localhost:PORT http://localhost:&lt;port&gt; http://localhost:99999', undefined],
  ['http://localhost.test http://localhost:80@a.test http://127.0.0.1.test', undefined],
])('%s links to %s', (html, address) => {
  const linked = withLocalLinks(html);
  expect(/data-address="(.*?)">/.exec(linked)?.[1]).toBe(address);
  expect(linked.replace(/<\/?button.*?>/g, '')).toBe(html);
});
