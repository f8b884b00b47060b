/** Traces of the real kernel's overlayfs, replayed as system calls on the union filesystem. */
import { readFileSync, readdirSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { takeFaults } from '../../../lib/base/index.ts';
import { replayTrace } from '../../../testing/conformance/run-overlayfs.ts';
import type { Trace } from '../../../testing/conformance/overlay/trace.ts';

const FOLDER = new URL('../../../../e2e/recordings/overlayfs/', import.meta.url);

test.each(readdirSync(FOLDER).filter((name) => name.endsWith('.jsonl.gz')))('%s', (name) => {
  const text = gunzipSync(readFileSync(new URL(name, FOLDER))).toString();
  for (const line of text.trim().split('\n')) {
    const trace = JSON.parse(line) as Trace;
    expect(replayTrace(trace), `seed ${trace.seed}`).toBeUndefined();
    // A crash ends the replay without a difference.
    expect(takeFaults().faults).toEqual([]);
  }
});
