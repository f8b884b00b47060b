/** Flags of `go build` and the commands that share them, from the command line and from GOFLAGS. */
import { english } from '../../../lib/base/index.ts';
import type { ProcessStart, Sys } from '../../../linux/kernel/index.ts';
import { optionsOf } from '../../builders/stand-in.ts';
import { reportIgnored } from '../../interpreter/ignored.ts';

/** Flags that take a word. */
export const VALUED =
  /^--?(o|ldflags|gcflags|asmflags|tags|mod|modfile|p|installsuffix|buildmode|buildvcs|compiler|pkgdir|toolexec|C|run|count|timeout|coverprofile|bench|benchtime|exec|overlay|pgo|covermode|coverpkg|parallel|skip)$/;

/** Flags that are implemented, or that only affect caching, optimization, debug data and progress output. */
const QUIET =
  /^-(o|ldflags|tags|run|bench|count|short|a|v|p|parallel|installsuffix|gcflags|asmflags|pgo|trimpath|buildvcs|modcacherw)(=|$)|^-(mod=(mod|readonly)|buildmode=(default|exe)|compiler=gc|\w+=false)$/;

export function* flagsOf(
  command: string,
  args: readonly string[],
  env: ProcessStart['env'],
): Sys<ReturnType<typeof optionsOf>> {
  const all = [...(env['GOFLAGS']?.match(/\S+/g) ?? []), ...args];
  const found = optionsOf(
    all.map((arg) => arg.replace(/^--(?=\w)/, '-')),
    VALUED,
  );
  for (const flag of new Set([...found.flags, ...[...found.values].map((pair) => pair.join('='))]))
    if (!QUIET.test(flag) || (command === 'test' && /^-(tags|ldflags|o)=/.test(flag)))
      yield* reportIgnored('go', english`the flag ${flag} of go ${command}`);
  return found;
}
