/** kill as a program. Models procps and BusyBox. */
import { type Sys, SysError, errnoText, signalNumber, sys } from '../../kernel/index.ts';
import { SIGNAL_NAMES, signalByName } from '../../shell/index.ts';
import type { Context, Tool } from '../tool.ts';

/** Wraps words into lines of at most 80 characters. */
function inLines(words: readonly string[]): string {
  const lines = [''];
  for (const word of words) {
    const last = lines.at(-1)!;
    if (last === '') lines[lines.length - 1] = word;
    else if (last.length + word.length + 1 > 78) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return `${lines.join('\n')}\n`;
}

function* runKill(tool: Context): Sys<number> {
  let args = [...tool.args];
  if (args[0] === '-l' || args[0] === '-L') {
    if (args[1] === undefined)
      yield* tool.print(
        tool.busybox
          ? SIGNAL_NAMES.map((s) => `${String(signalNumber(s)).padStart(2)}) ${s}\n`).join('')
          : inLines(SIGNAL_NAMES.map((s) => (s === 'IO' ? 'POLL' : s))),
      );
    for (const arg of args.slice(1)) {
      const signal = signalByName(arg);
      if (signal) yield* tool.print(`${/^\d/.test(arg) ? signal : signalNumber(signal)}\n`);
    }
    return 0;
  }
  let signal: ReturnType<typeof signalByName> = 'TERM';
  if (/^-./.test(args[0] ?? '') && args[0] !== '--') {
    const name = args[0] === '-s' ? args[1]! : args[0]!.slice(1);
    signal = signalByName(name);
    args = args.slice(args[0] === '-s' ? 2 : 1);
    if (signal === undefined)
      return yield* tool.fail(
        tool.busybox ? `bad signal name '${name}'` : `invalid signal ${name}`,
      );
  }
  if (args[0] === '--') args.shift();
  if (args.length === 0) yield* tool.usage(tool.busybox ? undefined : 'not enough arguments');
  for (const arg of args) {
    if (!/^-?\d+$/.test(arg)) {
      yield* tool.warn(
        tool.busybox ? `invalid number '${arg}'` : `failed to parse argument: '${arg}'`,
      );
      continue;
    }
    const done = yield* sys.attempt(sys.kill(Number(arg), signal));
    if (done instanceof SysError) {
      yield* tool.warn(
        tool.busybox
          ? `can't kill pid ${arg}: ${errnoText(done.errno)}`
          : `(${arg}): ${errnoText(done.errno)}`,
      );
    }
  }
  return tool.status;
}

export const KILL_TOOLS: readonly Tool[] = [
  {
    name: 'kill',
    usage: 'kill [-l] [-SIG] PID...',
    gnuUsage: '\nUsage:\n kill [options] <pid> [...]',
    readsOwnWords: true,
    run: runKill,
  },
];
