/**
 * Runs a read-only program from outside the node: synchronously, without a process, and with no side effects.
 * The program can read files and query the Engine API; other system calls fail with EROFS.
 */
import {
  ApiCall,
  BUILD_LIMITS,
  type ApiHead,
  type ApiRequest,
  type ApiSink,
  type LookAnswer,
} from '../../api/index.ts';
import { NO_BYTES, concatBytes } from '../../lib/base/index.ts';
import {
  SysError,
  find,
  type ApiOpened,
  type Sys,
  type Syscall,
} from '../../linux/kernel/index.ts';
import type { System } from './system.ts';

/** Collects an API response that the handler produces synchronously. */
export class Collector implements ApiSink {
  private status = 0;
  private headers: ApiHead['headers'] = {};
  private readonly parts: Uint8Array[] = [];
  ended = false;

  head(head: ApiHead): void {
    this.status = head.status;
    this.headers = head.headers;
  }
  data(bytes: Uint8Array): void {
    this.parts.push(bytes);
  }
  end(): void {
    this.ended = true;
  }
  answer(): LookAnswer {
    return { status: this.status, headers: this.headers, body: concatBytes(this.parts) };
  }
}

/**
 * Sends a request to the daemon without publishing any Docker event. Returns the response, or undefined if
 * the daemon cannot respond immediately.
 */
export function askNow({ daemon, disk }: System, request: ApiRequest): LookAnswer | undefined {
  if (!daemon) return undefined;
  const sink = new Collector();
  const { events } = daemon.engine.core;
  const { images } = disk.engine;
  events.silent = true;
  images.showsReplaced = true;
  try {
    daemon.handle(new ApiCall(request, sink, disk.engineVersion));
  } finally {
    events.silent = false;
    images.showsReplaced = false;
  }
  return sink.ended ? sink.answer() : undefined;
}

/** The first free file descriptor, after stdin, stdout and stderr. */
const FIRST_FD = 3;

class Reader {
  private readonly system: System;
  private readonly files = new Map<number, Uint8Array>();
  private cwd = '/';

  constructor(system: System) {
    this.system = system;
  }

  answer(call: Syscall): unknown {
    switch (call.call) {
      case 'stat': {
        const { inode } = this.find(call.path, call.follow);
        return inode.fs.stat(inode);
      }
      case 'readlink': {
        const { inode } = this.find(call.path, false);
        if (inode.type !== 'symlink') throw new SysError('EINVAL');
        return inode.fs.readlink(inode);
      }
      case 'readdir': {
        const { inode } = this.find(call.path);
        if (inode.type !== 'dir') throw new SysError('ENOTDIR');
        return inode.fs.entries(inode);
      }
      case 'open':
        return this.open(call.path);
      case 'read': {
        const bytes = this.files.get(call.fd) ?? NO_BYTES;
        this.files.set(call.fd, bytes.subarray(call.max));
        return bytes.subarray(0, call.max);
      }
      case 'close':
        return void this.files.delete(call.fd);
      case 'getcwd':
        return this.cwd;
      case 'chdir':
        this.cwd = call.path;
        return undefined;
      case 'evidence':
      case 'memory':
        return undefined;
      case 'api':
        return this.ask(call.request);
      default:
        throw new SysError('EROFS');
    }
  }

  private find(path: string, follow = true) {
    return find(
      this.system.kernel.walker(),
      path.startsWith('/') ? path : `${this.cwd}/${path}`,
      follow,
    );
  }

  private keep(bytes: Uint8Array): number {
    let fd = FIRST_FD;
    while (this.files.has(fd)) fd++;
    this.files.set(fd, bytes);
    return fd;
  }

  private open(path: string): number {
    const { inode } = this.find(path);
    const { fs } = inode;
    if (inode.type === 'dir') throw new SysError('EISDIR');
    if (inode.type !== 'file') throw new SysError('EACCES');
    return this.keep(fs.read(inode, 0, fs.stat(inode).size));
  }

  private ask(request: ApiRequest): ApiOpened {
    const onlyAsks = request.method === 'GET' || request.path.endsWith(BUILD_LIMITS);
    const answer = onlyAsks ? askNow(this.system, request) : undefined;
    if (!answer) throw new SysError('ECONNREFUSED');
    const { status, headers, body } = answer;
    return { fd: this.keep(body), status, headers, hijacked: false };
  }
}

export function readNow<T>(system: System, work: Sys<T>): T {
  const reader = new Reader(system);
  let step = work.next();
  while (!step.done) {
    let answer: unknown;
    try {
      answer = reader.answer(step.value);
    } catch (error) {
      step = work.throw(error);
      continue;
    }
    step = work.next(answer as never);
  }
  return step.value;
}
