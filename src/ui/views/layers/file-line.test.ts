import { expect, test } from 'vitest';
import { fitLine } from './file-line.ts';

const whiteout = { path: '/etc/motd', label: 150, bar: 0 };
const copy = { path: '/data.db', label: 140, bar: 360 };

test('a large file gives up some of its bar to stay in the line', () => {
  const widths = fitLine([whiteout, copy], 400);
  expect([...widths.keys()]).toEqual(['/etc/motd', '/data.db']);
  expect([widths.get('/etc/motd'), widths.get('/data.db')]).toEqual([150, 244]);
});

test('a bar is to scale if there is room, and a label that has none is left out', () => {
  expect(fitLine([whiteout, copy], 900).get('/data.db')).toBe(360);
  expect([...fitLine([whiteout, copy], 200).keys()]).toEqual(['/etc/motd']);
});
