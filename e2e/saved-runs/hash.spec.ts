/**
 * Determinism test: the same seed gives the same run in Chromium (inline and on 1, 2 and N workers) as in
 * Node.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { build, preview, type PreviewServer } from 'vite';
import { deferredImports } from '../../tools/build/deferred-imports.ts';
import type { TraceRequest } from './hash-page/page.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const RUN = { seed: 7, nodes: 4, untilUs: 40_000_000 };
const root = join(import.meta.dirname, 'hash-page');
const SCRIPT = 'page.js';

let outDir: string;
let server: PreviewServer;

test.beforeAll(async () => {
  outDir = mkdtempSync(join(tmpdir(), 'drydock-hash-'));
  const options = { root, configFile: false, logLevel: 'error', base: './' } as const;
  await build({
    ...options,
    worker: { format: 'es', plugins: () => [deferredImports()] },
    build: {
      outDir,
      emptyOutDir: true,
      target: 'es2022',
      // Disable module preloading: the script also runs in Node.js, which has no `document`.
      modulePreload: false,
      rolldownOptions: { output: { entryFileNames: SCRIPT } },
    },
  });
  writeFileSync(join(outDir, 'package.json'), '{"type": "module"}');
  server = await preview({
    ...options,
    build: { outDir },
    preview: { host: '127.0.0.1', port: 4180, strictPort: true },
  });
});

test.afterAll(async () => {
  await server.close();
  rmSync(outDir, { recursive: true, force: true });
});

/** Computes the hash in Node, using the same script. */
async function hashInNode(): Promise<string> {
  const request: TraceRequest = { ...RUN, kind: 'inline' };
  const module = `await import('${pathToFileURL(join(outDir, SCRIPT)).href}');
    console.log(await traceHash(${JSON.stringify(request)}));`;
  const args = ['--input-type=module', '--eval', module];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  return stdout.trim();
}

test('the trace hash is the same in Node and in the browser, with any number of workers', async ({
  page,
}) => {
  const [expected] = await Promise.all([hashInNode(), page.goto('http://127.0.0.1:4180/')]);
  expect(expected).toMatch(/^[0-9a-f]{16}$/);
  const requests: TraceRequest[] = [
    { ...RUN, kind: 'inline' },
    { ...RUN, kind: 'pool', workers: 1 },
    { ...RUN, kind: 'pool', workers: 2 },
    { ...RUN, kind: 'worker' },
  ];
  for (const request of requests) {
    const hash = await page.evaluate((asked) => {
      const global = globalThis as unknown as { traceHash(r: TraceRequest): Promise<string> };
      return global.traceHash(asked);
    }, request);
    expect(hash, JSON.stringify(request)).toBe(expected);
  }
});
