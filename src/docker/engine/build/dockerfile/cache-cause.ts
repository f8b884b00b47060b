/** The cause of a cache miss: how a step differs from the same step in the previous build. */
import type { CacheMissCause, ChangedFile } from '../../../../api/index.ts';

/** An input file of a step. `digest` is its part of the cache key, which covers its mode and its content. */
export interface HashedFile {
  readonly digest: string;
  readonly mode: number;
  readonly content: string;
}

export interface StepFacts {
  readonly text: string;
  /** What the step builds on: the parent image or the parent step's cache key. */
  readonly parent: string;
  /** The environment variables and arguments that the step sees. */
  readonly variables: ReadonlyMap<string, string>;
  readonly files: ReadonlyMap<string, HashedFile>;
}

const FILES_MAX = 20;

/**
 * Explains a cache miss. Changes to the step itself are reported first; if there are none, the cause is an
 * earlier step that changed.
 */
export function explain(
  before: StepFacts | undefined,
  now: StepFacts,
  missedAbove: string | undefined,
): CacheMissCause {
  if (!before) return missedAbove ? { kind: 'parent', step: missedAbove } : { kind: 'first' };
  if (before.text !== now.text) return { kind: 'instruction', before: before.text, now: now.text };
  const files = changedFiles(before.files, now.files);
  if (files.length > 0)
    return { kind: 'files', files: files.slice(0, FILES_MAX), total: files.length };
  for (const name of new Set([...now.variables.keys(), ...before.variables.keys()])) {
    const was = before.variables.get(name) ?? '';
    const is = now.variables.get(name) ?? '';
    if (was !== is) return { kind: 'argument', name, before: was, now: is };
  }
  if (missedAbove) return { kind: 'parent', step: missedAbove };
  if (before.parent !== now.parent) return { kind: 'base', before: before.parent, now: now.parent };
  return { kind: 'first' };
}

function changedFiles(before: StepFacts['files'], now: StepFacts['files']): ChangedFile[] {
  const out: ChangedFile[] = [];
  for (const [path, { digest, mode, content }] of now) {
    const old = before.get(path);
    if (old?.digest === digest) continue;
    const change = old === undefined ? 'added' : 'changed';
    const modes = old?.content === content && old.mode !== mode && ([old.mode, mode] as const);
    out.push({ path, change, before: old?.digest ?? '', now: digest, ...(modes && { modes }) });
  }
  for (const [path, { digest }] of before)
    if (!now.has(path)) out.push({ path, change: 'removed', before: digest, now: '' });
  return out;
}
