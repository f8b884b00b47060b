/**
 * The places of commands that a shell remembers, so that it need not search PATH again, and the order in
 * which hash tables list what is in them. Models bash `hashlib.c`, `hashcmd.c` and ash `exec.c: cmdtable`.
 */
import type { Shell } from './shell';

export interface Remembered {
  readonly path: string;
  /** How often it was run from here. */
  readonly hits: number;
}

/** bash's table of commands has this many chains, ash's tables of commands and aliases these. */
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

/** Names, given from the oldest to the newest, as the dialect lists them. */
export function inChainOrder(sh: Shell, names: Iterable<string>, chains: number): string[] {
  const list = [...names];
  if (sh.isBash) return list.reverse().sort((a, b) => bashChain(a) - bashChain(b));
  return list.sort((a, b) => ashChain(a, chains) - ashChain(b, chains));
}

/** Another PATH makes a shell forget. */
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
