/**
 * Attribution of a failed exit to its reason, which Linux doesn't have. Programs make many calls that fail
 * harmlessly, so a process keeps only its latest *lead*: a reason that it stated, a failed child, or a failed call
 * that it answered with an error message. The lead counts only if the process then gives up.
 */
import { rejection, recordEvidence } from '../../api/index.ts';
import type { EvidenceFact, FatalReason, FileFailure } from '../../api/index.ts';
import {
  MILLISECOND_US,
  SECOND_US,
  decodeUtf8,
  isShell,
  type Witness,
} from '../../lib/base/index.ts';
import { capable, type Capability } from './capabilities.ts';
import { describeExec, describePath } from './path-facts.ts';
import type { Process } from './process.ts';
import type { Errno, Syscall } from './syscalls.ts';

export interface Lead {
  readonly until: number;
  readonly reason: FatalReason | undefined;
  readonly isStated?: boolean;
  /** The descendant that failed first. */
  readonly origin?: Origin;
  /** A child's exit status. */
  readonly status?: number;
}

interface Origin {
  readonly witness: Witness;
  readonly argv: readonly string[];
  readonly output: Uint8Array | undefined;
}

const REASONS =
  /^(file-failed|exec-failed|rejected|module-missing|exception|script-.*|config-invalid|oom-killed|worker-timeout)$/;
const FILE_ERRORS = /^E(NOENT|ACCES|PERM|ROFS|NOSPC|ISDIR|NOTDIR|BUSY)$/;
/** Calls that a program may make between a failure and its error message. */
const NEUTRAL = /^(write|close|clock|get.*|work|memory|isatty|fstat|dup2?|uname|unlink)$/;
const INTERPRETERS = /^(python|node|php|ruby)/;
const CAPABILITIES: Partial<Record<Syscall['call'], Capability>> = {
  netconfig: 'NET_ADMIN',
  netfilter: 'NET_ADMIN',
  netflows: 'NET_ADMIN',
  capture: 'NET_RAW',
  ping: 'NET_RAW',
  syslog: 'SYSLOG',
  sethostname: 'SYS_ADMIN',
  unshare: 'SYS_ADMIN',
  setuid: 'SETUID',
};
/** Other signals, such as TERM and PIPE, end processes routinely. */
const VIOLENT = /^(KILL|SEGV|ABRT|BUS|ILL|FPE)$/;
const MAX_WORDS = 20;
const MAX_LENGTH = 240;

const shortened = (argv: readonly string[]) =>
  argv.slice(0, MAX_WORDS).map((text) => text.slice(0, MAX_LENGTH));

/** Adds what only the kernel knows. */
function completed(process: Process, fact: EvidenceFact): EvidenceFact {
  const { kernel, root, cwd, credentials, argv } = process;
  const walker = { namespace: process.namespaces.mnt, root, cwd, credentials };
  if (fact.kind === 'file-failed') return { ...fact, file: describePath(walker, fact.path) };
  if (fact.kind === 'exec-failed')
    return { ...describeExec(walker, fact.argv, process.env), ...fact };
  if (fact.kind === 'config-loaded') return { ...fact, unixUs: kernel.wallClock.now() };
  if (fact.kind !== 'build-started') return fact;
  return {
    ...fact,
    client: { cwd: kernel.pathFor(process, cwd), argv, unixUs: kernel.wallClock.now() },
  };
}

export function witness(process: Process, stated: EvidenceFact): void {
  const { runtime } = process.kernel;
  const fact = completed(process, stated);
  recordEvidence(runtime, fact, process.witness);
  if (!REASONS.test(fact.kind)) return;
  process.miss = undefined;
  process.lead = { reason: fact as FatalReason, isStated: true, until: runtime.now + SECOND_US };
}

export function noteFailedCall(process: Process, request: Syscall, errno: Errno): void {
  if (!FILE_ERRORS.test(errno)) return;
  const { call } = request;
  const capability = errno === 'EPERM' && process.credentials.uid === 0 && CAPABILITIES[call];
  if (capability && !capable(process.credentials, capability))
    return witness(process, rejection('capability-missing', capability));
  const path = pathOf(process, request);
  process.miss = undefined;
  if (path === undefined || call === 'exec') return;
  process.miss = { kind: 'file-failed', path, errno, call };
  // A server survives these, and answers its client with an error.
  if (
    process.cgroup.container &&
    /^E(ACCES|ROFS|NOSPC)$/.test(errno) &&
    /^(open|mkdir|write)$/.test(call)
  )
    recordEvidence(process.kernel.runtime, completed(process, process.miss), process.witness);
}

function pathOf({ descriptors }: Process, request: Syscall): string | undefined {
  if ('path' in request) return request.path;
  if (request.call === 'rename') return request.to;
  if (request.call === 'mount') return request.target;
  const fd = request.call === 'copy' ? request.to : 'fd' in request ? request.fd : undefined;
  return fd === undefined ? undefined : descriptors.find(fd)?.file.describe();
}

/** Decides about a failed call by what the process does next. */
export function noteNextCall(process: Process, request: Syscall): void {
  if (request.call === 'write' && request.fd === 2) {
    const { miss, lead, kernel, program } = process;
    const { now } = kernel.runtime;
    process.miss = undefined;
    if (lead?.isStated && now <= lead.until && !isShell(program)) return;
    // A user's program may catch an error and print something else. It states the errors that it doesn't catch.
    const isScript = INTERPRETERS.test(program) && process.argv[1] !== '-m';
    if ((miss!.errno === 'ENOENT' || isScript) && !isAskedFor(process, miss!)) return;
    process.lead = { reason: miss, until: now + 50 * MILLISECOND_US };
  } else if (!NEUTRAL.test(request.call)) process.miss = undefined;
}

/** Programs look for optional files all the time. A file that the user named isn't optional. */
function isAskedFor({ argv, program }: Process, { path, call }: FileFailure): boolean {
  if (isShell(program) && (call === 'open' || call === 'chdir')) return true;
  return argv
    .slice(1)
    .some(
      (text) =>
        `/${path}`.endsWith(`/${text.replace(/^(-*[\w-]+=)?(\.\/)?/, '')}`) || text === path,
    );
}

/** Records a death that the container may outlive. The end of PID 1 kills the others, which says nothing. */
function noteDeath(process: Process, status: number, reason: FatalReason | undefined): void {
  const { cgroup, pid, session, isServer, oomKilled, exitStatus, kernel } = process;
  if (!cgroup.container || !pid.namespace.init?.isAlive) return;
  const signal = exitStatus?.termSignal;
  // The daemon itself kills a health check that times out.
  const isViolent = VIOLENT.test(signal ?? '') && session.id !== pid;
  if (isServer || oomKilled || isViolent)
    recordEvidence(
      kernel.runtime,
      { kind: 'process-died', status, signal, reason },
      process.witness,
    );
}

/** Settles the lead of a process that exits, or of a shell whose command line ends. */
export function noteStatus(process: Process, status: number, isRecorded: boolean): void {
  const { lead, kernel, argv, cgroup } = process;
  const { runtime } = kernel;
  process.lead = undefined;
  if (status === 0) {
    if (process.isAlive || !process.isInit || !cgroup.container) return;
    const others = Array.from(cgroup.members).filter(
      (other) => other !== process && !other.listener,
    );
    const left = shortened(others.map(({ comm }) => comm));
    return witness(process, { kind: 'process-finished', argv: shortened(argv), left });
  }
  // A shell states it when its status isn't that of its last command.
  const isPassedOn = isShell(process.program) || (lead?.status ?? status) === status;
  const isKilled = process.exitStatus?.termSignal !== undefined && !process.oomKilled;
  const valid = lead && isPassedOn && !isKilled && runtime.now <= lead.until ? lead : undefined;
  let reason = valid?.reason;
  if (reason && !valid?.isStated && !valid?.origin)
    reason = completed(process, reason) as FatalReason;
  const origin = valid?.origin ?? { witness: process.witness, argv, output: process.lastError };
  if (!process.isAlive)
    process.lead = { reason, origin, status, until: runtime.now + 2 * SECOND_US };
  if (!process.isAlive) noteDeath(process, status, reason);
  if (!isRecorded) return;
  const text = origin.output && !reason ? decodeUtf8(origin.output.subarray(0, MAX_LENGTH)) : '';
  const output = text.trim().split('\n')[0]!;
  const fact = {
    kind: 'process-failed',
    argv: shortened(origin.argv),
    status,
    output,
    reason,
  } as const;
  recordEvidence(runtime, fact, { ...origin.witness, session: process.witness.session });
}
