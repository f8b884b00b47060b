/**
 * `NAME` or, for secrets, `NAME_FILE`: how the entry scripts of the official database images take their
 * settings.
 */
import { SysError, errnoText, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';

/** The value, or what is wrong with it. */
export type FromEnv = { readonly value: string } | { readonly wrong: string };

export function* fileEnv(env: ProcessStart['env'], name: string, otherwise = ''): Sys<FromEnv> {
  const own = env[name] ?? '';
  const path = env[`${name}_FILE`] ?? '';
  if (own !== '' && path !== '') return { wrong: `both ${name} and ${name}_FILE are set` };
  if (path === '') return { value: own === '' ? otherwise : own };
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError
    ? { wrong: `${path}: ${errnoText(text.errno)}` }
    : { value: text.replace(/\n+$/, '') };
}

/** The entrypoint's error message. bash reports an unreadable file with the script's `line`. */
export const fileEnvError = (wrong: string, line: number): string =>
  wrong.startsWith('both')
    ? `error: ${wrong} (but are exclusive)\n`
    : `/usr/local/bin/docker-entrypoint.sh: line ${line}: ${wrong}\n`;
