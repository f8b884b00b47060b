/**
 * Benchmark of archiving and hashing (SHA-256) image layers in headless Chromium, compared with Node's crypto on
 * the same number of bytes. The two measurements alternate and the best run of each counts, because background
 * load affects them differently: Node needs one core, and the browser needs two.
 */
import { createHash } from 'node:crypto';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { build, preview } from 'vite';
import { launchOptions } from './browser.ts';
import { effort, type Row } from './row.ts';

const ROUNDS = effort(25);
const IMAGE_BYTES = 50_000_000;
/** Layer sizes of python:3.10 in megabytes. The test image is split into layers in the same proportions. */
const PYTHON_LAYERS = [117, 48.4, 177, 587, 19.8, 54.8, 11.6];

async function ratioOf(page: Page, shares: readonly number[]): Promise<string> {
  const whole = shares.reduce((sum, share) => sum + share, 0);
  const layers = shares.map((share) => Math.round((share / whole) * IMAGE_BYTES));
  const bytes = Buffer.alloc(IMAGE_BYTES, 1);
  const ours: number[] = [];
  const node: number[] = [];
  for (let i = 0; i < ROUNDS; i++) {
    const ms = await page.evaluate((asked) => {
      const global = globalThis as unknown as {
        digestMs(layers: readonly number[]): Promise<number>;
      };
      return global.digestMs(asked);
    }, layers);
    ours.push(ms);
    const began = performance.now();
    createHash('sha256').update(bytes).digest();
    node.push(performance.now() - began);
  }
  const ratio = (ms: number) => (Math.min(...node) / ms).toFixed(2);
  return `${ratio(Math.min(...ours))} of Node's crypto, ${ratio(ours[0]!)} the first time`;
}

export async function digestRows(): Promise<Row[]> {
  using outDir = mkdtempDisposableSync(join(tmpdir(), 'drydock-digest-'));
  const options = {
    root: join(import.meta.dirname, 'digest-page'),
    configFile: false,
    worker: { format: 'es' },
    logLevel: 'error',
  } as const;
  await build({ ...options, build: { outDir: outDir.path, emptyOutDir: true } });
  const server = await preview({
    ...options,
    build: { outDir: outDir.path },
    preview: { host: '127.0.0.1', port: 0 },
  });
  const browser = await chromium.launch(await launchOptions());
  try {
    const page = await browser.newPage();
    await page.goto(server.resolvedUrls!.local[0]!);
    const what = 'tar and SHA-256 of a 50 MB image';
    return [
      {
        what: `${what} with layers like python:3.10`,
        value: await ratioOf(page, PYTHON_LAYERS),
        aim: '0.5 or more',
      },
      { what: `${what} with one layer`, value: await ratioOf(page, [1]), aim: '' },
    ];
  } finally {
    await browser.close();
    await server.close();
  }
}
