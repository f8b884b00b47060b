/** Notices for settings that a simulated server accepts, but whose effect isn't simulated. */
import { english } from '../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';

export function* reportIgnored(server: string, names: readonly string[]): Sys<void> {
  const list = [...new Set(names)].join(', ');
  if (list !== '') yield* sys.notice(server, english`These settings have no effect: ${list}.`);
}

export const variablesMatching = (env: ProcessStart['env'], pattern: RegExp): string[] =>
  Object.keys(env).filter((name) => env[name] !== '' && pattern.test(name));
