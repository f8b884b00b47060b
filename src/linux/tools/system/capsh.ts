/** capsh: shows a process's capabilities. Models the read-only parts of libcap 2.66. */
import { CAPABILITIES, sys, type Sys } from '../../kernel/index.ts';
import { readTable } from '../files/owners.ts';
import type { Context, Tool } from '../tool.ts';

const NAMES = CAPABILITIES.map((name) => `cap_${name.toLowerCase()}`);

/** The capability names in a mask from /proc/PID/status. */
function namesIn(mask: string): string[] {
  const bits = BigInt(`0x${mask}`);
  return NAMES.filter((_, bit) => ((bits >> BigInt(bit)) & 1n) === 1n);
}

const OPTIONS = { short: 'h', long: { help: 'h', decode: '=decode', print: 'print' } };

function* runCapsh(tool: Context): Sys<number> {
  const other = tool.args.find(
    (arg) => !/^(-h|--help|--print|--decode=(0x)?[\da-f]{1,16})$/i.test(arg),
  );
  if (other !== undefined) return yield* tool.notSimulated(other);
  for (const [name, value = ''] of (yield* tool.options(OPTIONS)).all) {
    const mask = value.replace(/^0x/i, '');
    if (name === 'h') yield* tool.help();
    else if (name === 'print') yield* printOwn(tool);
    else yield* tool.print(`0x${mask.padStart(16, '0')}=${namesIn(mask).join(',')}\n`);
  }
  return 0;
}

function* printOwn(tool: Context): Sys<void> {
  const status = yield* sys.readText('/proc/self/status');
  const field = (name: string) => new RegExp(`^${name}:\\t(.*)`, 'm').exec(status)?.[1] ?? '0';
  const effective = namesIn(field('CapEff'));
  const bounding = namesIn(field('CapBnd'));
  const missing = NAMES.filter((name) => !bounding.includes(name)).map((name) => `!${name}`);
  const { uid, gid, groups } = yield* sys.getuid();
  const users = yield* readTable('/etc/passwd');
  const known = yield* readTable('/etc/group');
  const named = (id: number, table: readonly (readonly string[])[]) =>
    `${id}(${table.find((entry) => Number(entry[2]) === id)?.[0] ?? '???'})`;
  yield* tool.print(`Current: ${current(effective)}
Bounding set =${bounding.join(',')}
Ambient set =
Current IAB: ${missing.join(',')}
Securebits: 00/0x0/1'b0 (no-new-privs=${field('NoNewPrivs')})
 secure-noroot: no (unlocked)
 secure-no-suid-fixup: no (unlocked)
 secure-keep-caps: no (unlocked)
 secure-no-ambient-raise: no (unlocked)
uid=${named(uid, users)} euid=${named(uid, users)}
gid=${named(gid, known)}
groups=${groups.map((id) => named(id, known)).join(',')}
Guessed mode: HYBRID (4)
`);
}

/** Formats capabilities as `cap_to_text` does: lists those held or those missing, whichever are fewer. */
function current(effective: readonly string[]): string {
  if (effective.length === 0) return '=';
  const missing = NAMES.filter((name) => !effective.includes(name));
  if (missing.length >= effective.length) return `${effective.join(',')}=ep`;
  return missing.length === 0 ? '=ep' : `=ep ${missing.join(',')}-ep`;
}

export const capsh: Tool = {
  name: 'capsh',
  gnuUsage: 'usage: capsh [args ...]',
  folder: 'sbin',
  run: runCapsh,
};
