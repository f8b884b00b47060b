/** The requests of `chaos traffic send`, each with its answer. */
import { concatBytes, decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import {
  HttpReader,
  TRIAL_LIMITS,
  type FailureReason,
  type SingleRequest,
} from '../../../api/index.ts';
import type { Exchange, Request } from './request.ts';

const MAX_KEPT = 100;
const MAX_ANSWER_LENGTH = 4000;

export interface SingleOrder {
  readonly node: string;
  readonly port: number;
  readonly method: string;
  readonly path: string;
  readonly body: string;
  readonly type: string;
}

export function singleExchange(order: SingleOrder, address: string): Exchange {
  const { port, method, path, body, type } = order;
  const head = [`${method} ${path} HTTP/1.1`, `Host: ${address}:${port}`, 'Connection: close'];
  if (body !== '' || method !== 'GET')
    head.push(`Content-Type: ${type}`, `Content-Length: ${encodeUtf8(body).length}`);
  const text = encodeUtf8(`${head.join('\r\n')}\r\n\r\n${body}`);
  return { text, timeoutUs: TRIAL_LIMITS.requestUs, expect: [100, 999], keepAlive: false };
}

export class Singles {
  /** The latest requests, by the ID of their connection. */
  private readonly byFlow = new Map<string, SingleRequest>();

  get isUsed(): boolean {
    return this.byFlow.size > 0;
  }

  /** The flow of the latest request. */
  latest = '';

  get(flow: string): SingleRequest | undefined {
    return this.byFlow.get(flow);
  }

  all(): SingleRequest[] {
    return [...this.byFlow.values()];
  }

  add(flow: string, { node, method, path }: SingleOrder, sentAt: number): void {
    this.byFlow.set(flow, { node, method, path, sentAt });
    this.latest = flow;
    const [oldest = ''] = this.byFlow.keys();
    if (this.byFlow.size > MAX_KEPT) this.byFlow.delete(oldest);
  }

  end(
    { packet, received = [] }: Request,
    failure: FailureReason | undefined,
    endedAt: number,
  ): void {
    const sent = this.byFlow.get(packet.flow);
    if (!sent) return;
    const bytes = concatBytes(received);
    const reader = new HttpReader('answer');
    const body = reader.feed(bytes);
    const answer = decodeUtf8(failure ? bytes : body).slice(0, MAX_ANSWER_LENGTH);
    const { status = 0, location } = reader.head ?? {};
    const outcome = failure ? { failure } : { status, ...(location && { location }) };
    this.byFlow.set(packet.flow, { ...sent, endedAt, answer, ...outcome });
  }
}
