import { expect, test } from 'vitest';
import { htmlOf } from './Prose.tsx';

function shown(markdown: string, format: number): HTMLElement {
  const place = document.createElement('div');
  place.innerHTML = htmlOf(markdown, { isForeign: true, format });
  return place;
}

const TABLE = '| Name | Count |\n|---|--:|\n| <img src=x onerror=y> `a\\|b` | 3 |';
const LINK = '[Manual](https://docs.docker.com/a?b=1&c)';

test('a table keeps its cells as text, and their alignment without a style', () => {
  const place = shown(TABLE, 2);
  expect([...place.querySelectorAll('td')].map(({ outerHTML }) => outerHTML)).toEqual([
    '<td>&lt;img src=x onerror=y&gt; <code translate="no">a|b</code></td>',
    '<td class="right">3</td>',
  ]);
  expect(place.querySelector('table')!.tabIndex).toBe(0);
});

test('a table that is too wide for the guide labels each cell instead', () => {
  const row = '`shop_redis` | `cloud101/counter:1` | 3';
  const place = shown(`Service | Image | Replicas\n---|---|---\n${row}`, 2);
  expect([...place.querySelectorAll('th, td')].map((td) => td.textContent)).toEqual([
    'Service shop_redis',
    'Image cloud101/counter:1',
    'Replicas 3',
  ]);
});

test.each([
  [LINK, 'https://docs.docker.com/a?b=1&c', 'Manual (docs.docker.com)'],
  ['See https://docs.docker.com/a.', 'https://docs.docker.com/a', 'See https://docs.docker.com/a.'],
  ['[https://a.com](https://b.com)', 'https://b.com/', 'https://a.com (b.com)'],
  ['[![Map](https://a.com/b.png)](https://a.com)', 'https://a.com/', '[Map] (a.com)'],
  ['[Router](http://192.168.0.1/)', undefined, 'Router (http://192.168.0.1/)'],
  ['[Grades](?teach)', undefined, 'Grades (?teach)'],
  ['[Run](javascript:alert(1))', undefined, '[Run](javascript:alert(1))'],
  ['Edit app.py, and get http://node1/ü', undefined, 'Edit app.py, and get http://node1/ü'],
])('the link %s leads only to a public site that it names', (markdown, href, text) => {
  const place = shown(markdown, 2);
  const link = place.querySelector('a');
  expect([link?.href, place.textContent]).toEqual([href, text]);
  expect(link && [link.target, link.rel]).toEqual(href ? ['_blank', 'noopener noreferrer'] : null);
  expect(place.querySelector('img')).toBeNull();
});

test('format 1 shows both as text', () => {
  const place = shown(`${TABLE}\n\n${LINK} https://docs.docker.com/`, 1);
  expect(place.querySelector('table, a')).toBeNull();
  expect(place.textContent).toContain('| Name | Count |');
});
