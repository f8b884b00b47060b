/** Tests for the browser's log, and for the file and line of its messages. */
import { expect, test } from 'vitest';
import { PageLog } from './page-log.ts';
import { placeOf, placesIn } from './script-places.ts';

test('a page that keeps logging leaves its first error in the list', () => {
  const log = new PageLog();
  log.message('error', 'first');
  for (let i = 0; i < 500; i++) log.message('log', String(i));
  const texts = log.rows.getState().map(({ text }) => text);
  expect([texts.length, texts[0], texts.at(-1)]).toEqual([200, 'first', '499']);
});

test('requests keep the order in which they were sent', () => {
  const log = new PageLog();
  const [slow, fast] = ['slow', 'fast'].map((path) =>
    log.request('GET', new URL(`http://a/${path}`)),
  );
  fast!({ status: 200 });
  slow!({ status: 500, error: '' });
  expect(log.rows.getState()).toMatchObject([
    { text: 'http://a/slow', level: 'error' },
    { text: 'http://a/fast', level: 'log' },
  ]);
});

test.each([
  [[3], '(index):8'],
  [[1, 4], 'app.js:1'],
  [[6, 9], 'src/App.jsx:2'],
  [[6], 'node_modules/a/a.js:1'],
  [[1], undefined],
])('a stack with the lines %j is at %s', (lines, place) => {
  const start = '[function (module, exports, require) { // ';
  const scripts = [
    { text: '\none()', file: '(index)', first: 7 },
    {
      text: `two()\n${start}node_modules/a/a.js\na()\n${start}src/App.jsx\n\nb()`,
      file: 'app.js',
      first: 1,
    },
  ];
  const html = ['ours()', ...scripts.map(({ text }) => text)].map(
    (text) => `<script>${text}</script>`,
  );
  const stack = lines.map((line) => `    at f (about:srcdoc:${line}:5)`).join('\n');
  expect(placeOf(stack, placesIn(html.join('\n'), scripts))).toBe(place);
});
