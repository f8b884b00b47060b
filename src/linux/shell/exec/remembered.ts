/**
 * The command hash table, which caches command paths to avoid searching PATH again, and the order in which
 * hash tables list their entries. Models bash `hashlib.c`, `hashcmd.c` and ash `exec.c: cmdtable`.
 */
import type { Shell } from './shell.ts';

export interface Remembered {
  readonly path: string;
  /** Number of times the command was run from this path. */
  readonly hits: number;
}

/** Number of hash buckets in bash's command table, ash's command table and ash's alias table, in that order. */
const BASH_CHAINS = 256;
export const COMMAND_CHAINS = 31;
export const ALIAS_CHAINS = 39;

function bashChain(name: string): number {
  let hash = 2166136261;
  for (let i = 0; i < name.length; i++) hash = Math.imul(hash, 16777619) ^ name.charCodeAt(i);
  return hash & (BASH_CHAINS - 1);
}

function ashChain(name: string, chains: number): number {
  let hash = name.charCodeAt(0) << 4;
  for (let i = 0; i < name.length; i++) hash += name.charCodeAt(i);
  return hash % chains;
}

/**
 * Sorts names into the order in which this shell (bash or ash) lists its hash table. `names` must be in
 * insertion order.
 */
export function inChainOrder(sh: Shell, names: Iterable<string>, chains: number): string[] {
  const list = [...names];
  if (sh.isBash) return list.reverse().sort((a, b) => bashChain(a) - bashChain(b));
  return list.sort((a, b) => ashChain(a, chains) - ashChain(b, chains));
}

/** Clears the cached paths if PATH has changed. */
function refresh(sh: Shell): void {
  const path = sh.vars.get('PATH');
  if (sh.rememberedFor !== path) sh.remembered.clear();
  sh.rememberedFor = path;
}

export function rememberedPath(sh: Shell, name: string): Remembered | undefined {
  refresh(sh);
  return sh.remembered.get(name);
}

export function remember(sh: Shell, name: string, path: string, hits: number): void {
  refresh(sh);
  if (!name.includes('/')) sh.remembered.set(name, { path, hits });
}
