/** What stands on the command lines of npm, yarn and pnpm. */

/** Options that take a word of their own. */
const VALUED =
  /^--(?:prefix|(?:@[^:]+:)?registry|cache|cache-folder|store-dir|loglevel|omit|include|only|workspace|fetch-retries|fetch-timeout|network-timeout|cwd|userconfig|tag|node-options)$|^-[wC]$/;

export interface Order {
  readonly names: readonly string[];
  readonly flags: readonly string[];
  readonly folder: string | undefined;
}

export function orderOf(args: readonly string[]): Order {
  const names: string[] = [];
  const flags: string[] = [];
  let folder: string | undefined;
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!;
    if (!arg.startsWith('-')) names.push(arg);
    else if (VALUED.test(arg)) {
      const value = args[++i] ?? '';
      flags.push(`${arg}=${value}`);
    } else flags.push(arg);
    const last = flags.at(-1);
    if (last !== undefined && /^(?:--prefix|--cwd|-C)=/.test(last))
      folder = last.slice(last.indexOf('=') + 1);
  }
  return { names, flags, folder };
}

export function omitsDev(flags: readonly string[], env: Readonly<Record<string, string>>): boolean {
  if (flags.some((flag) => /^--(?:include=dev|production=false|no-production)$/.test(flag)))
    return false;
  return (
    env['NODE_ENV'] === 'production' ||
    flags.some((flag) => /^--(?:omit=dev|production|prod|only=prod\w*)$|^-P$/.test(flag))
  );
}
