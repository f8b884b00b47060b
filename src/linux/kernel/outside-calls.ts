/** System calls that reach outside Linux: the Engine API, `chaos`, `edit`, the service manager, checkpoints. */
import type { ApiRequest } from '../../api/index.ts';
import { ApiFile } from './api-file.ts';
import { Description } from './descriptors.ts';
import { HttpFile } from './http-file.ts';
import { attempt } from './attempt.ts';
import { find, requireAccess, WRITE } from './files/walk.ts';
import type { Kernel } from './kernel.ts';
import { walkerOf } from './lifecycle.ts';
import type { Process } from './process.ts';
import { SysError, type ApiOpened, type Syscall } from './syscalls.ts';
import { waitOn } from './waiting.ts';
import { requireCapability } from './capabilities.ts';
import { offerPlaceholder } from './offer.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

export function api(kernel: Kernel, process: Process, call: Call<'api'>): unknown {
  if (call.over !== undefined) return apiOver(process, call, call.over);
  const held = process.progress.pending as ApiFile | undefined;
  const file = held ?? openExchange(kernel, process, call.request, call.stream);
  if (call.soon && !file.answer) {
    const fd = process.descriptors.add(new Description(file, true, true));
    return { fd, status: 0, headers: {}, hijacked: false } satisfies ApiOpened;
  }
  process.progress.pending = file;
  if (!file.answer && !file.ended) return waitOn(process, file.waitQueue);
  process.progress.pending = undefined;
  return opened(process, file);
}

/** Waits for the response status and headers of an Engine API request that was sent earlier without waiting. */
export function apihead(_kernel: Kernel, process: Process, call: Call<'apihead'>): unknown {
  const { file } = process.descriptors.get(call.fd);
  if (!(file instanceof ApiFile)) throw new SysError('EINVAL');
  if (!file.answer && !file.ended) return waitOn(process, file.waitQueue);
  if (!file.answer) throw new SysError('ECONNRESET');
  file.isOpened = true;
  const { status, headers, hijacked } = file.answer;
  return { fd: call.fd, status, headers, hijacked } satisfies ApiOpened;
}

/** Concurrent Engine API exchanges (request and response) started by one system call. */
class Exchanges {
  readonly files: readonly ApiFile[];

  constructor(files: readonly ApiFile[]) {
    this.files = files;
  }

  /** Called when the process waiting for the API responses is killed. */
  cancel(): void {
    for (const file of this.files) file.cancel();
  }
}

export function apis(kernel: Kernel, process: Process, call: Call<'apis'>): unknown {
  const held = process.progress.pending as Exchanges | undefined;
  const { files } = (process.progress.pending =
    held ??
    new Exchanges(call.requests.map((request) => openExchange(kernel, process, request, false))));
  const late = files.find((file) => !file.answer && !file.ended);
  if (late) return waitOn(process, late.waitQueue);
  process.progress.pending = undefined;
  return files.map((file) => opened(process, file));
}

function opened(process: Process, file: ApiFile | HttpFile): ApiOpened {
  if (!file.answer) {
    file.close();
    throw new SysError('ECONNRESET');
  }
  if (file instanceof ApiFile) file.isOpened = true;
  const fd = process.descriptors.add(new Description(file, true, true));
  const { status, headers, hijacked } = file.answer;
  return { fd, status, headers, hijacked };
}

/**
 * Makes an Engine API call over a connection that the process opened. The connection's descriptor is removed from
 * the process, which gets a descriptor for the response instead.
 */
function apiOver(process: Process, call: Call<'api'>, over: number): unknown {
  const held = process.progress.pending as HttpFile | undefined;
  const file = held ?? new HttpFile(process.descriptors.take(over).file, call.request, call.stream);
  process.progress.pending = file;
  if (!file.advance(process)) return waitOn(process, file.waitQueue);
  process.progress.pending = undefined;
  return opened(process, file);
}

const SOCKET = '/var/run/docker.sock';

/** Throws unless the process can write to the Docker socket. In a container, the socket must be mounted. */
function requireSocket(kernel: Kernel, process: Process): void {
  const isOnHost = process.namespaces.mnt === kernel.namespaces.mnt;
  if (isOnHost && process.credentials.uid === 0) return;
  const place = attempt(() => find(walkerOf(process), SOCKET));
  if (place instanceof SysError || place.inode.type !== 'socket')
    throw new SysError('ECONNREFUSED');
  requireAccess(place, process.credentials, WRITE);
}

function openExchange(
  kernel: Kernel,
  process: Process,
  request: ApiRequest,
  stream: boolean,
): ApiFile {
  requireSocket(kernel, process);
  const file = new ApiFile(kernel.nextInode());
  const exchange = kernel.outside.openApi(request, file);
  if (!exchange) throw new SysError('ECONNREFUSED');
  file.attach(exchange);
  if (!stream) exchange.closeInput();
  return file;
}

export function chaos(kernel: Kernel, process: Process, call: Call<'chaos'>): unknown {
  return answerTo(kernel, process, (token) => kernel.outside.chaos(call.line, token));
}

export function notice(kernel: Kernel, process: Process, call: Call<'notice'>): boolean {
  return kernel.runtime.notice(call.subject ?? process.comm, call.text);
}

export function offer(kernel: Kernel, _: Process, call: Call<'offer'>): boolean {
  return offerPlaceholder(kernel, call.subject, call.reason);
}

export function placeholder(kernel: Kernel, process: Process, call: Call<'placeholder'>): unknown {
  const container = kernel.outside.describeContainer?.(process);
  if (container !== 'refused') process.replaces = call.app;
  return container;
}

export const runsApps = (kernel: Kernel): boolean => kernel.placeholders.apps !== undefined;

export function compute(kernel: Kernel, process: Process, call: Call<'compute'>): unknown {
  return answerTo(kernel, process, (token) => kernel.outside.compute(call.job, token));
}

/**
 * Opens a file in the web page's editor, next to the caller's terminal. Returns false for a container's
 * terminal, because the editor can open only the node's files.
 */
export function edit(kernel: Kernel, process: Process, call: Call<'edit'>): boolean {
  const tag = process.descriptors.get(1).file.terminal?.tag ?? '';
  if (tag === '' || !kernel.outside.edit) return false;
  kernel.outside.edit(tag, call.path);
  return true;
}

export function service(kernel: Kernel, process: Process, call: Call<'service'>): unknown {
  if ('stepUs' in call.request || 'ntp' in call.request)
    requireCapability(process.credentials, 'SYS_TIME');
  return answerTo(kernel, process, (token) => kernel.outside.service(call.request, token));
}

/**
 * Sends a request to a component outside the kernel, then blocks until the reply arrives. The request is sent
 * only once, even if the system call is retried.
 */
function answerTo(kernel: Kernel, process: Process, ask: (token: number) => void): unknown {
  if (process.progress.pending === undefined) {
    const { token } = kernel.ask();
    process.progress.pending = token;
    ask(token);
  }
  const question = kernel.question(process.progress.pending as number);
  return question.answered ? question.result : waitOn(process, question.waitQueue);
}

export function checkpoint(_kernel: Kernel, process: Process, call: Call<'checkpoint'>): void {
  if (!call.isSkipped) process.continuation.checkpoint(call.state, call.program);
}

export function turn(_kernel: Kernel, process: Process, call: Call<'turn'>): unknown {
  process.continuation.turn(call.key);
  return call.state;
}
