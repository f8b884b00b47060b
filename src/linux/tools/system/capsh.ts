/** capsh: shows a process's capabilities. Models the read-only parts of libcap 2.66. */
import { CAPABILITIES, sys, type Sys } from '../../kernel';
import { readTable } from '../files/owners';
import type { Context, Tool } from '../tool';

const NAMES = CAPABILITIES.map((name) => `cap_${name.toLowerCase()}`);

const USAGE = `usage: capsh [args ...]
  --addamb=xxx   add xxx,... capabilities to ambient set
  --cap-uid=<n>  use libcap cap_setuid() to change uid
  --caps=xxx     set caps as per cap_from_text()
  --chroot=path  chroot(2) to this path
  --current      show current caps and IAB vectors
  --decode=xxx   decode a hex string to a list of caps
  --delamb=xxx   remove xxx,... capabilities from ambient
  --drop=xxx     drop xxx,... caps from bounding set
  --explain=xxx  explain what capability xxx permits
  --forkfor=<n>  fork and make child sleep for <n> sec
  --gid=<n>      set gid to <n> (hint: id <username>)
  --groups=g,... set the supplemental groups
  --has-a=xxx    exit 1 if capability xxx not ambient
  --has-b=xxx    exit 1 if capability xxx not dropped
  --has-ambient  exit 1 unless ambient vector supported
  --has-i=xxx    exit 1 if capability xxx not inheritable
  --has-p=xxx    exit 1 if capability xxx not permitted
  --has-no-new-privs  exit 1 if privs not limited
  --help, -h     this message (or try 'man capsh')
  --iab=...      use cap_iab_from_text() to set iab
  --inh=xxx      set xxx,.. inheritable set
  --inmode=<xxx> exit 1 if current mode is not <xxx>
  --is-uid=<n>   exit 1 if uid != <n>
  --is-gid=<n>   exit 1 if gid != <n>
  --keep=<n>     set keep-capability bit to <n>
  --killit=<n>   send signal(n) to child
  --license      display license info
  --mode         display current libcap mode
  --mode=<xxx>   set libcap mode to <xxx>
  --modes        list libcap named modes
  --no-new-privs set sticky process privilege limiter
  --noamb        reset (drop) all ambient capabilities
  --noenv        no fixup of env vars (for --user)
  --print        display capability relevant state
  --quiet        if first argument skip max cap check
  --secbits=<n>  write a new value for securebits
  --shell=/xx/yy use /xx/yy instead of /bin/bash for --
  --strict       toggle --caps, --drop and --inh fixups
  --suggest=text search cap descriptions for text
  --supports=xxx exit 1 if capability xxx unsupported
  --uid=<n>      set uid to <n> (hint: id <username>)
  --user=<name>  set uid,gid and groups to that of user
  ==             re-exec(capsh) with args as for --
  =+             cap_launch capsh with args as for -+
  --             remaining arguments are for /bin/bash
  -+             cap_launch /bin/bash with remaining args
                 (without -- [capsh] will simply exit(0))
`;

/** The capability names in a mask from /proc/PID/status. */
function namesIn(mask: string): string[] {
  const bits = BigInt(`0x${mask}`);
  return NAMES.filter((_, bit) => ((bits >> BigInt(bit)) & 1n) === 1n);
}

function* runCapsh(tool: Context): Sys<number> {
  for (const argument of tool.args) {
    const mask = /^--decode=(?:0x)?([\da-f]{1,16})$/i.exec(argument)?.[1];
    if (mask !== undefined)
      yield* tool.print(`0x${mask.padStart(16, '0')}=${namesIn(mask).join(',')}\n`);
    else if (argument === '--print') yield* printOwn(tool);
    else if (argument === '--help' || argument === '-h') yield* tool.print(USAGE);
    else return yield* tool.notSimulated(argument);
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

export const capsh: Tool = { name: 'capsh', folder: 'sbin', run: runCapsh };
