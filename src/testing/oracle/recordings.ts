/**
 * The recordings that the repository holds (`e2e/recordings/KIND`), and how one file is played: by the runner
 * of its kind, with faults of our own code that were contained on the way counted as failures, and with
 * those cases told apart that are known to fail (`known-failures.json`).
 */
import { readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { takeFaults } from '../../lib/base';
import { KINDS } from './kinds';
import type { OracleOptions } from './runner';

const ROOT = join(import.meta.dirname, '../../../e2e/recordings');
/** What lies beside recordings and holds no cases. */
const NO_CASES = ['fixture-tools.json', 'stability.json', 'copyup-cost.json'];
/** Name under which contained faults stand among the failures. */
const FAULTS = 'contained faults';

/** Why a case fails, by the file's place in the recordings and the case's name. */
type KnownFailures = Readonly<Record<string, Readonly<Record<string, string>> | undefined>>;
const known = JSON.parse(readFileSync(join(ROOT, 'known-failures.json'), 'utf8')) as KnownFailures;

export interface Played {
  readonly passed: number;
  readonly failures: readonly string[];
  /** Failures that nobody knew of, and known ones that pass. */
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

/** A JSON value, or one a line (.jsonl) as a list. */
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

/** Plays one file; undefined where it does not hold cases of this kind. */
export async function play(
  kind: string,
  file: string,
  options: OracleOptions,
): Promise<Played | undefined> {
  const content = readJson(file);
  if (content === undefined) return undefined;
  takeFaults();
  const count = await (await KINDS[kind]!())(file, content, options);
  if (!count) return undefined;
  const { faults, count: contained } = takeFaults();
  for (const { scope, where, message, stack } of faults)
    options.print(`FAULT in ${scope} ${where}: ${message}\n${stack}`);
  const failures = contained > 0 ? [...count.failures, FAULTS] : count.failures;
  const reasons = known[`${kind}/${basename(file)}`] ?? {};
  const wasPlayed = (name: string) =>
    options.only.length === 0 || options.only.some((prefix) => name.startsWith(prefix));
  const healed = Object.keys(reasons).filter((name) => wasPlayed(name) && !failures.includes(name));
  return {
    passed: count.passed,
    failures,
    news: [
      ...failures.filter((name) => !(name in reasons)).map((name) => `${name} fails`),
      ...healed.map((name) => `${name} passes, though known-failures.json says that it fails`),
    ],
  };
}
