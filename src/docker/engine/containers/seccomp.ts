/**
 * Profiles for `--security-opt seccomp=FILE`, which deny system calls to a container's processes (moby
 * `profiles/seccomp`, runc `libcontainer/seccomp`).
 *
 * Known difference: rules on arguments (`args`), capabilities and kernel versions are ignored.
 */
import type { ApiError } from '../../../api/index.ts';
import type { Refusals } from '../../../linux/kernel/index.ts';

interface Rule {
  readonly name?: string;
  readonly names?: readonly string[];
  readonly action?: string;
  readonly errnoRet?: number;
  readonly args?: readonly unknown[] | null;
}
interface Profile {
  readonly defaultAction?: string;
  readonly defaultErrnoRet?: number;
  readonly syscalls?: readonly Rule[] | null;
}

/** The Linux system call names that correspond to each simulated call. */
const CALLS = {
  mkdir: ['mkdir', 'mkdirat'],
  rmdir: ['rmdir'],
  unlink: ['unlink', 'unlinkat'],
  rename: ['rename', 'renameat', 'renameat2'],
  link: ['link', 'linkat'],
  symlink: ['symlink', 'symlinkat'],
  mknod: ['mknod', 'mknodat'],
  chmod: ['chmod', 'fchmodat', 'fchmod'],
  chown: ['chown', 'fchownat', 'fchown', 'lchown'],
  utimes: ['utimensat', 'utimes'],
  chdir: ['chdir'],
  mount: ['mount'],
  umount: ['umount2'],
  chroot: ['chroot'],
  setuid: ['setuid', 'setresuid'],
  setns: ['setns'],
  unshare: ['unshare'],
  kill: ['kill'],
  ptrace: ['ptrace'],
  sethostname: ['sethostname'],
  connect: ['socket', 'connect'],
  listen: ['socket', 'bind', 'listen'],
  ping: ['socket'],
  spawn: ['clone', 'clone3', 'fork', 'vfork'],
  exec: ['execve'],
} as const;

const ACTIONS = /^SCMP_ACT_(KILL|KILL_THREAD|KILL_PROCESS|ERRNO|TRAP|ALLOW|TRACE|LOG|NOTIFY)$/;
/** The errno for `SCMP_ACT_ERRNO` when none is given. */
const EPERM = 1;
const ERRNOS = new Map([
  [EPERM, 'EPERM'],
  [2, 'ENOENT'],
  [13, 'EACCES'],
  [38, 'ENOSYS'],
] as const);

const SHIM = 'failed to create shim task: OCI runtime create failed: runc create failed';

function textOf(options: readonly string[] | null): string | undefined {
  const option = (options ?? []).findLast((own) => /^seccomp[=:]/.test(own));
  const text = option?.replace(/^seccomp[=:]/, '');
  return text === undefined || /^(unconfined|builtin)$/.test(text) ? undefined : text;
}

function readProfile(options: readonly string[] | null): Profile | undefined {
  const text = textOf(options);
  if (text === undefined) return undefined;
  try {
    return JSON.parse(text) as Profile;
  } catch {
    return undefined;
  }
}

/** The reason a container with this profile cannot start. */
export function profileFlaw(options: readonly string[] | null): ApiError | undefined {
  const profile = readProfile(options);
  if (!profile) {
    if (textOf(options) === undefined) return undefined;
    return {
      status: 400,
      message: 'decoding seccomp profile failed: unexpected end of JSON input',
    };
  }
  const { defaultAction = '', syscalls } = profile;
  if ((syscalls ?? []).some(({ name = '', names = [] }) => name !== '' && names.length > 0)) {
    const message =
      "'name' and 'names' were specified in the seccomp profile, use either 'name' or 'names'";
    return { status: 500, message };
  }
  const wrong = [defaultAction, ...(syscalls ?? []).map(({ action = '' }) => action)].find(
    (action) => !ACTIONS.test(action),
  );
  if (wrong !== undefined) {
    const message = `${SHIM}: string ${wrong} is not a valid action for seccomp: unknown`;
    return { status: 400, message };
  }
  // The container fails to start if the seccomp profile blocks system calls that runc itself needs.
  const isStuck = ['write', 'futex', 'close'].some((name) => refusal(profile, name) !== undefined);
  return isStuck ? { status: 500, message: 'cannot start a stopped process: unknown' } : undefined;
}

type SeccompRefusal = Refusals[keyof Refusals];

function refusal(profile: Profile, name: string): SeccompRefusal {
  const rule = (profile.syscalls ?? []).findLast(
    (own) => (own.name === name || own.names?.includes(name)) && (own.args ?? []).length === 0,
  );
  const action = rule?.action ?? profile.defaultAction ?? '';
  if (/KILL|TRAP/.test(action)) return 'KILL';
  if (!/ERRNO|TRACE|NOTIFY/.test(action)) return undefined;
  const number = (rule ? rule.errnoRet : profile.defaultErrnoRet) ?? EPERM;
  return ERRNOS.get(number as 1) ?? 'EPERM';
}

/** The calls that a profile denies; undefined without a profile. */
export function refusedCalls(options: readonly string[] | null): Refusals | undefined {
  const profile = readProfile(options);
  if (!profile) return undefined;
  const refused: Record<string, SeccompRefusal> = {};
  for (const [call, names] of Object.entries(CALLS)) {
    const found = names.map((name) => refusal(profile, name)).find((own) => own !== undefined);
    // The simulated kernel has a single call where Linux has several variants, such as `chmod` and
    // `fchmodat`. With a denylist profile, block the call if any variant is denied. With an allowlist,
    // block it only if all variants are denied, because allowlists often omit the variants that a program
    // doesn't use.
    const isWhole = names.every((name) => refusal(profile, name) !== undefined);
    const isNamed = /ALLOW|LOG/.test(profile.defaultAction ?? '');
    if (found !== undefined && (isNamed || isWhole)) refused[call] = found;
  }
  return Object.freeze(refused);
}
