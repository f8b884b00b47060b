/** Tests that remote Compose files, which the real client would download, are rejected. */
import { expect, test } from 'vitest';
import { runConfig } from './run-config.ts';

const REFUSED = /^not simulated: remote Compose files/;
const extending = (file: string) => `services: {web: {extends: {file: "${file}", service: web}}}`;

test.each([
  'oci://docker.io/shop/app:1',
  'https://github.com/shop/app.git#main:compose',
  'github.com/shop/app',
  'git@github.com:shop/app.git',
])('%s', (address) => {
  const config = (text: string, args: readonly string[] = [], more = {}) =>
    runConfig({ files: { 'compose.yaml': text, ...more }, args });
  expect(config('', ['-f', address]).stderr).toMatch(REFUSED);
  expect(config(`include: ["${address}"]`).stderr).toMatch(REFUSED);
  expect(config(extending(address)).stderr).toMatch(REFUSED);
  const through = config(extending('base/b.yaml'), [], { 'base/b.yaml': extending(address) });
  expect(through.stderr).toMatch(REFUSED);
});

test('a URL without .git is a path', () => {
  const { stderr } = runConfig({ files: {}, args: ['-f', 'https://shop.example/compose.yaml'] });
  expect(stderr).toContain('no such file or directory');
});
