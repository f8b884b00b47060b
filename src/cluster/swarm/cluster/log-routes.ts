/** `GET /services/X/logs`, `GET /tasks/X/logs` (moby `daemon/cluster/services.go` ServiceLogs). */
import { LOG_HEADERS } from '../../../api/versions/index.ts';
import {
  invalidValue,
  queryBool,
  route,
  streamFrame,
  streamType,
  type ApiReceiver,
  type Router,
  type Service,
  type Task,
} from '../../../api/index.ts';
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';
import { toApiError, type Failure, type RpcReply } from '../rpc/index.ts';
import type { LogSink } from '../leader.ts';
import type { SwarmCall, LogStream } from '../control/index.ts';
import type { LogLine, LogOptions } from '../seams.ts';
import type { LocalNode } from './local-node.ts';

function readOptions(call: SwarmCall): LogOptions | string {
  const stdout = queryBool(call, 'stdout');
  const stderr = queryBool(call, 'stderr');
  if (!stdout && !stderr) return 'Bad parameters: you must choose at least one stream';
  const tail = call.query.get('tail') ?? '';
  if (tail !== '' && tail !== 'all' && !/^\d+$/.test(tail))
    return 'tail value must be a positive integer or "all"';
  const since = call.query.get('since') ?? '';
  const wrong = since.split('.').find((part) => part !== '' && !/^-?\d+$/.test(part));
  if (wrong !== undefined) {
    const reason = `strconv.ParseInt: parsing ${JSON.stringify(wrong)}: invalid syntax`;
    return `could not parse since timestamp: ${reason}`;
  }
  return {
    stdout,
    stderr,
    follow: queryBool(call, 'follow'),
    tail: tail === '' || tail === 'all' ? -1 : Number(tail),
    since: readSince(since),
  };
}

/** Converts fractional Unix seconds to nanoseconds. */
function readSince(text: string): string {
  const match = /^(\d+)(?:\.(\d{1,9}))?$/.exec(text);
  if (!match || Number(match[1]) === 0) return '';
  return `${match[1]}${(match[2] ?? '').padEnd(9, '0')}`;
}

function serviceLogs(owner: LocalNode, call: SwarmCall, params: { id?: string }): void {
  begin(owner, call, 'service.get', { id: params.id, insertDefaults: false });
}
function taskLogs(owner: LocalNode, call: SwarmCall, params: { id?: string }): void {
  begin(owner, call, 'task.get', { id: params.id });
}

function begin(
  owner: LocalNode,
  call: SwarmCall,
  method: 'service.get' | 'task.get',
  params: unknown,
): void {
  const options = readOptions(call);
  if (typeof options === 'string' && options.startsWith('Bad'))
    return call.fail(invalidValue(500, options));
  const refusal = owner.managerRefusal();
  if (refusal) return call.fail(refusal);
  const reply = new LogsCall(owner, call, method, options);
  owner.controlCall({ method, params }, reply);
}

/**
 * The ID of the system error stream in multiplexed output. Clients exit with an error if anything arrives on
 * it.
 */
const SYSTEM_ERROR = 3;

class LogsCall implements RpcReply, LogSink, ApiReceiver {
  private readonly owner: LocalNode;
  private readonly call: SwarmCall;
  private readonly method: 'service.get' | 'task.get';
  private readonly options: LogOptions | string;
  private stream: LogStream | undefined;
  private isTty = false;

  constructor(
    owner: LocalNode,
    call: SwarmCall,
    method: 'service.get' | 'task.get',
    options: LogOptions | string,
  ) {
    this.owner = owner;
    this.call = call;
    this.method = method;
    this.options = options;
  }

  answered(value: unknown): void {
    const { options, call } = this;
    if (typeof options === 'string') return call.fail(invalidValue(500, options));
    const { ID } = value as { readonly ID: string };
    const spec =
      this.method === 'service.get' ? (value as Service).Spec.TaskTemplate : (value as Task).Spec;
    this.isTty = spec.ContainerSpec?.TTY ?? false;
    const isService = this.method === 'service.get';
    call.receiver = this;
    const isFramed = !this.isTty && call.speaks('1.42');
    call.begin(200, call.inRelease(LOG_HEADERS)(streamType(isFramed)));
    const request = {
      serviceId: isService ? ID : undefined,
      taskId: isService ? undefined : ID,
      options,
    };
    const stream = this.owner.subscribeLogs(request, this);
    if (call.ended) stream.close();
    else this.stream = stream;
  }

  failed(error: Failure): void {
    this.call.fail(toApiError(error));
  }

  lines(
    from: { readonly nodeId: string; readonly serviceId: string; readonly taskId: string },
    lines: readonly LogLine[],
  ): void {
    for (const line of lines) {
      let head = queryBool(this.call, 'timestamps') ? `${line.timestamp} ` : '';
      if (queryBool(this.call, 'details'))
        head +=
          `com.docker.swarm.node.id=${from.nodeId},` +
          `com.docker.swarm.service.id=${from.serviceId},` +
          `com.docker.swarm.task.id=${from.taskId} `;
      const data = head === '' ? line.data : concatBytes([encodeUtf8(head), line.data]);
      this.call.write(this.isTty ? data : streamFrame(line.stream === 'stdout' ? 1 : 2, data));
    }
  }

  end(error: string): void {
    if (error !== '') {
      const text = `Error grabbing logs: rpc error: code = Unknown desc = ${error}\n`;
      this.call.write(this.isTty ? encodeUtf8(text) : streamFrame(SYSTEM_ERROR, encodeUtf8(text)));
    }
    this.call.end();
  }

  receive(): void {}
  closeInput(): void {}
  hangUp(): void {
    this.stream?.close();
  }
}

export const LOG_ROUTES: Router<LocalNode> = [
  route('GET /services/{id}/logs', serviceLogs),
  route('GET /tasks/{id}/logs', taskLogs),
];
