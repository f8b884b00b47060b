/**
 * The recordings in the repository (`e2e/recordings/KIND`), and replay of one file by the runner for its
 * kind. Internal simulator errors count as failures even if they were caught. So do differences that
 * `known-differences.json` doesn't excuse.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { takeFaults } from '../../src/lib/base/index.ts';
import { KINDS } from './kinds.ts';
import { Excuses, type Difference } from '../../src/testing/conformance/known-differences.ts';
import type { OracleOptions } from '../../src/testing/conformance/runner.ts';

const ROOT = join(import.meta.dirname, '../../e2e/recordings');
/** Files next to the recordings that contain no cases. */
const NO_CASES = ['fixture-tools.json', 'stability.json', 'copyup-cost.json'];
/** The name under which caught internal simulator errors are listed among the failures. */
const FAULTS = 'contained faults';

export const DIFFERENCES = JSON.parse(
  readFileSync(join(ROOT, 'known-differences.json'), 'utf8'),
) as Difference[];

export interface Played {
  readonly passed: number;
  /** How many of the passed cases have excused lines or fields. */
  readonly excused: number;
  readonly failures: readonly string[];
  /** Failures, and excuses that weren't needed. */
  readonly news: readonly string[];
}

/** All files with cases of one kind. */
export function recordingsOf(kind: string): readonly string[] {
  return readdirSync(join(ROOT, kind))
    .filter((name) => /\.jsonl?(\.gz|\.br)?$/.test(name) && !NO_CASES.includes(name))
    .sort()
    .map((name) => join(ROOT, kind, name));
}

function unpacked(file: string, bytes: Buffer): Buffer {
  if (file.endsWith('.br')) return brotliDecompressSync(bytes);
  return file.endsWith('.gz') ? gunzipSync(bytes) : bytes;
}

/** Reads a JSON value, or a list with one value per line (.jsonl). */
function readJson(file: string): unknown {
  try {
    const bytes = readFileSync(file);
    const text = unpacked(file, bytes).toString();
    if (!/\.jsonl(\.gz)?$/.test(file)) return JSON.parse(text);
    const lines = text.split('\n').filter((line) => line !== '');
    return lines.map((line) => JSON.parse(line) as unknown);
  } catch {
    return undefined;
  }
}

/** Replays one file; returns undefined if it has no cases of this kind. */
export async function play(
  kind: string,
  file: string,
  options: OracleOptions,
): Promise<Played | undefined> {
  const content = readJson(file);
  if (content === undefined) return undefined;
  takeFaults();
  const recording = `${kind}/${basename(file)}`;
  const excuses = new Excuses(DIFFERENCES, recording);
  const count = await (await KINDS[kind]!())(file, content, options, excuses);
  if (!count) return undefined;
  const { faults, count: contained } = takeFaults();
  for (const { scope, where, message, stack } of faults)
    options.print(`FAULT in ${scope} ${where}: ${message}\n${stack}`);
  const failures = contained > 0 ? [...count.failures, FAULTS] : count.failures;
  const wasPlayed = (name: string) =>
    options.only.length === 0 || options.only.some((prefix) => name.startsWith(prefix));
  return {
    passed: count.passed,
    excused: excuses.cases().filter((name) => !failures.includes(name)).length,
    failures,
    news: [
      ...failures.map((name) => `${name} fails`),
      ...excuses
        .unused()
        .filter(({ name }) => wasPlayed(name))
        .map(
          ({ name, place }) => `${name}: ${place} doesn't differ as known-differences.json says`,
        ),
    ],
  };
}
