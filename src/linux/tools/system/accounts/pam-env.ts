/** pam_env: the variables that Debian adds to the sessions of cron and su. */
import { sys, SysError, type Sys } from '../../../kernel/index.ts';

export function* pamEnvironment(): Sys<Record<string, string>> {
  const env: Record<string, string> = {};
  for (const path of ['/etc/environment', '/etc/default/locale']) {
    const text = yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError) continue;
    // This is not shell syntax: nothing is expanded, and `#` starts a comment even inside quotes.
    for (const [, name, value] of text.matchAll(/^[ \t]*(?:export )?(\w+)=([^#\n]*)/gm))
      env[name!] = value!.replace(/^["'](.*?)["']?$/, '$1');
  }
  return env;
}
