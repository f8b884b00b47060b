/**
 * Attribution of processes to the user's commands, which Linux doesn't have. A shell marks where a line starts and
 * ends, and children inherit the mark. Recording takes no virtual time, and `strace` doesn't see it.
 */
import { apiTarget, isApiWrite, MAX_TRACED_OUTPUT } from '../../api/index.ts';
import type { ApiRequest, CommandEvent, CommandReport } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { noteStatus } from './evidence.ts';
import type { Process } from './process.ts';
import type { ApiOpened, Syscall } from './syscalls.ts';
import { TerminalFile } from './terminal/terminal.ts';

/** A loop can start any number of programs, so only the first few are reported. */
const MAX_PROGRAMS = 12;
const MAX_ERROR_LENGTH = 600;
const MAX_BYTES_PER_CHARACTER = 3;
const HOST_READS: ReadonlySet<string> = new Set(['show', 'wait', 'journal', 'clock']);

/** The state that the processes of one command share on one node. */
export class RunningCommand {
  readonly cause: number;
  /** The PID of the shell that reports the command's end, if that shell is on this node. */
  readonly shell: number;
  /** The command that opened the shell. */
  readonly outer: RunningCommand | undefined;
  /** The latest output on stderr, and the PID that wrote it. */
  error = '';
  errorBy = 0;
  programs = 0;
  outputLength = 0;
  hasProbed = false;

  constructor(cause: number, shell = 0, outer?: RunningCommand) {
    this.cause = cause;
    this.shell = shell;
    this.outer = outer;
  }
}

/** Makes a process that a daemon has started for a client part of the client's command. */
export function joinCommand(process: Process | undefined): void {
  const cause = process?.kernel.runtime.cause;
  if (!cause) return;
  enter(process, new RunningCommand(cause));
  noteProgram(process, process.argv);
}

function enter(process: Process, command: RunningCommand | undefined): void {
  process.command = command;
  process.cause = command?.cause;
  process.hasChanged = false;
}

function report(process: Process, event: CommandEvent, cause = process.command?.cause): void {
  const record: CommandReport = { kind: 'command', pid: process.globalPid, event };
  if (cause) process.kernel.runtime.report(record, cause);
}

/** Records an event that a program reports about itself. */
export function recordEvent(process: Process, event: CommandEvent): void {
  const { command, kernel } = process;
  const typedBy = process.session.terminal?.lineCause || kernel.runtime.cause;
  if (event.kind === 'line') {
    closeQuote(process);
    enter(process, new RunningCommand(typedBy, process.globalPid, command));
    kernel.runtime.cause = typedBy;
    report(process, { ...event, within: command?.cause });
  } else if (event.kind === 'line-end') endLine(process, event.status);
  else if (event.kind === 'open-quote') {
    if (event.isOpen) report(process, event, (process.quoteCause ||= typedBy));
    else closeQuote(process);
  } else if (
    event.kind === 'docker-end' &&
    event.status !== 0 &&
    command?.errorBy === process.globalPid
  )
    report(process, { ...event, error: command.error.trim() });
  else if (event.kind === 'change') noteChange(process, event.of);
  else report(process, event);
}

function closeQuote(process: Process): void {
  report(process, { kind: 'open-quote', isOpen: false }, process.quoteCause);
  process.quoteCause = 0;
}

/** Ends the line that this process is running as a shell, if there is one. */
export function endLine(process: Process, status: number): void {
  const { command } = process;
  if (command?.shell !== process.globalPid) return;
  if (process.isAlive) noteStatus(process, status, true);
  report(process, { kind: 'line-end', status, error: status === 0 ? '' : command.error.trim() });
  enter(process, command.outer);
}

/** Records what a successful system call of a command's process means for the command. */
export function noteCall(process: Process, request: Syscall, result: unknown): void {
  const command = process.command!;
  switch (request.call) {
    case 'write':
      if (request.fd === 2) noteError(process, request.data);
      return noteOutput(process, request.fd, request.data);
    case 'spawn':
      if (request.options.path !== undefined) noteProgram(process, request.options.argv);
      return;
    case 'exec':
      return noteProgram(process, request.argv);
    case 'api':
      return noteApi(process, request.request, result as ApiOpened);
    case 'apis':
      for (const [i, each] of request.requests.entries())
        noteApi(process, each, (result as ApiOpened[])[i]!);
      return;
    case 'kill':
      // Job control and programs such as `timeout` only signal their own children.
      if (request.signal !== 0 && request.pid > 0 && !isParentOf(process, request.pid))
        noteChange(process, 'process');
      return;
    case 'service':
      if (!HOST_READS.has(request.request.action) || 'stepUs' in request.request)
        noteChange(process, 'host');
      return;
    case 'netconfig':
      return noteChange(process, 'network');
    case 'ping':
    case 'resolve':
      if (!command.hasProbed && isRequester(process)) {
        command.hasProbed = true;
        report(process, { kind: 'probe' });
      }
      return;
    case 'listen':
      // From now on, this server acts for its clients.
      process.cause = undefined;
      return;
    default:
  }
}

/**
 * Whether a process's connections are a command's requests. Those of `ssh` and `docker` only carry the command.
 */
export const isRequester = ({ cause, comm }: Process): boolean =>
  cause !== undefined && !/^(ssh|scp|docker(-compose)?)$/.test(comm);

const isParentOf = ({ children, pid: own }: Process, pid: number): boolean =>
  [...children].some((child) => child.pid.in(own.namespace) === pid);

function noteError(process: Process, data: Uint8Array): void {
  const command = process.command!;
  // The user expects an error that is sent to /dev/null.
  if (!process.isAlive || process.descriptors.get(2).file.describe() === '/dev/null') return;
  command.errorBy = process.globalPid;
  const text = decodeUtf8(data.subarray(0, MAX_ERROR_LENGTH));
  // A program may write one line in several pieces.
  const continues = text.trim() === '' || !command.error.endsWith('\n');
  command.error = (continues ? command.error + text : text).slice(-MAX_ERROR_LENGTH);
  if (data.length > MAX_ERROR_LENGTH) command.error += '\n';
}

function noteOutput(process: Process, fd: number, data: Uint8Array): void {
  const command = process.command!;
  // A process that a daemon started reaches the user's terminal only through the client, which reports it.
  if (command.shell === 0 || command.outputLength >= MAX_TRACED_OUTPUT || !process.isAlive) return;
  if (!(process.descriptors.get(fd).file instanceof TerminalFile)) return;
  const text = decodeUtf8(data.subarray(0, MAX_TRACED_OUTPUT * MAX_BYTES_PER_CHARACTER));
  command.outputLength += text.length;
  report(process, { kind: 'output', text });
}

function noteProgram(process: Process, argv: readonly string[]): void {
  if (process.command!.programs++ < MAX_PROGRAMS)
    report(process, { kind: 'program', argv: argv.slice(0, 20) });
}

function noteApi(process: Process, { method, path }: ApiRequest, { status }: ApiOpened): void {
  if (method !== 'GET' && status < 300 && isApiWrite(apiTarget(method, path)))
    noteChange(process, 'engine');
}

function noteChange(process: Process, of: (CommandEvent & { kind: 'change' })['of']): void {
  // A change inside a container is part of the `docker exec` or `docker run` that has already been counted.
  const isCounted = process.command?.shell === 0 && process.pid.namespace.level > 0;
  if (!process.hasChanged && !isCounted) report(process, { kind: 'change', of });
  process.hasChanged = true;
}
