import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildPage, sourceDigest, writeStamp } from './page-build.ts';

/** A fake Vite script. Like the real build, it generates sources and empties `dist`. */
const VITE = `const fs = require('fs');
if (fs.existsSync('src/broken.ts')) process.exit(1);
fs.writeFileSync('src/guests/php/texts.json', '{}');
fs.rmSync('dist', { recursive: true, force: true });
fs.mkdirSync('dist/.vite', { recursive: true });
fs.writeFileSync('dist/index.html', '');`;

it('builds the page only when its sources have changed', () => {
  const root = mkdtempSync(join(tmpdir(), 'page build-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path: string, text = '') => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const builds = () => {
    const told: string[] = [];
    const digest = sourceDigest(root);
    buildPage(root, (text) => told.push(text));
    // The real build does this itself.
    writeStamp(join(root, 'dist'), digest);
    return told.join().startsWith('Building the page');
  };
  write('node_modules/vite/bin/vite.js', VITE);
  write('src/guests/php/script.ts');
  expect([builds(), builds()]).toEqual([true, false]);
  write('src/backend/real.ts');
  expect(builds()).toBe(false);
  write('src/guests/php/script.ts', 'edited');
  expect([builds(), builds()]).toEqual([true, false]);
  write('src/guests/php/script.ts', 'edited');
  expect(builds()).toBe(false);
  write('site-labs/own.md');
  expect(builds()).toBe(true);
  rmSync(join(root, 'dist/index.html'));
  expect(builds()).toBe(true);
  write('src/broken.ts');
  expect(builds).toThrow('could not be built');
  expect(builds).toThrow('could not be built');
  rmSync(join(root, 'src/broken.ts'));
  expect(builds()).toBe(true);
});
