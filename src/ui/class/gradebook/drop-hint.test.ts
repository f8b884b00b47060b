/** Tests for the gradebook's sentence about shared storage. */
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, test, vi } from 'vitest';
import { DropHint } from './DropHint.tsx';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['https://ann.github.io/', 'ann.github.io'],
  ['https://school.example/~ann/drydock/', 'school.example'],
  ['http://127.0.0.1:4173/index.html', undefined],
  ['file:///home/ann/drydock.html', undefined],
])('at %s, the host that shares its storage is %s', (address, host) => {
  vi.stubGlobal('location', new URL(address));
  const html = renderToStaticMarkup(DropHint({ children: 'Drop files here.' }));
  expect(/All sites on (\S+) share/.exec(html)?.[1]).toBe(host);
});
