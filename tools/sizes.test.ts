/** Tests for the download sizes of a built site. */
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { downloadSizes } from './sizes.ts';

test("a site's own labs don't count against the offline budget", () => {
  using dist = mkdtempDisposableSync(join(tmpdir(), 'sizes-'));
  const entry = { file: 'boot.js' };
  for (const [file, content] of Object.entries({
    '.vite/manifest.json': JSON.stringify({ 'index.html': entry, 'src/ui/app/draw.tsx': entry }),
    'index.html': '',
    'boot.js': '',
    'sw.js': JSON.stringify({ files: ['assets/cluster-zWLs5WVe.js', 'site-labs/own.zip'] }),
    'assets/cluster-zWLs5WVe.js': randomBytes(2000),
    // This chunk sorts first, and is no worker script.
    'assets/cluster-attributes-DJQ3WCLk.js': randomBytes(9000),
    'site-labs/own.zip': randomBytes(5000),
  })) {
    mkdirSync(dirname(join(dist.path, file)), { recursive: true });
    writeFileSync(join(dist.path, file), content);
  }
  const { offline, scripts } = downloadSizes(dist.path);
  expect([offline, scripts].map((bytes) => Math.floor(bytes / 1000))).toEqual([2, 2]);
});
