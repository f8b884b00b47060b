/** The messages that programs on different nodes exchange, reassembled from the segments that cross the LAN. */
import { HttpReader, type NetPayload, type ReplicaMessage } from '../../api/index.ts';
import { NO_BYTES, decodeUtf8 } from '../../lib/base/index.ts';
import type { NodeResult, NodeWork, SimulationLoop } from '../../sim/loop/index.ts';

const MAX_MESSAGES = 2000;
const MAX_BODY_LENGTH = 400;
const HTTP_START = /^(HTTP\/1|[A-Z]{3,7} \/)/;

type Draft = { -readonly [Key in keyof ReplicaMessage]: ReplicaMessage[Key] };

/** One direction of a connection. */
interface Stream {
  /** The sequence number after the last byte that was sent. */
  sent: number;
  /** The HTTP message that is partly sent. */
  open?: { readonly reader: HttpReader; readonly message: Draft } | undefined;
  /** The sequence number after each message that hasn't arrived. */
  readonly ends: Map<Draft, number>;
}

type Origin = Pick<ReplicaMessage, 'from' | 'to' | 'connection' | 'sentAt'>;

export class Wiretap {
  private readonly loop: SimulationLoop;
  /** The number of messages that were sent in full. Connection attempts don't count. */
  count = 0;
  private readonly answers = new Map<string, number>();
  private readonly drafts = new Set<Draft>();
  private readonly attempts = new Map<string, Draft>();
  private readonly streams = new Map<string, Stream>();
  private readonly names: ReadonlyMap<string, string>;

  constructor(loop: SimulationLoop) {
    this.loop = loop;
    this.names = new Map(loop.nodes.map(({ config }) => [config.address, config.name]));
  }

  messages(): ReplicaMessage[] {
    return [...this.drafts].sort((a, b) => a.sentAt - b.sentAt);
  }

  /** The number of HTTP answers, and of other protocols' messages, that one node has sent to another. */
  answerCount(from: string, to: string): number {
    return this.answers.get(`${from} ${to}`) ?? 0;
  }

  /** Takes what the nodes received and sent in one window. */
  take(work: readonly NodeWork[], results: readonly NodeResult[]): void {
    for (const { node, entries } of work)
      for (const { at, input } of entries) {
        if (input?.kind !== 'message' || input.channel !== 'request') continue;
        const from = this.names.get(input.from);
        if (from && this.loop.lan.node(node)?.isHostUp)
          this.arrived(from, input.payload as NetPayload, at);
      }
    for (const { node, outputs } of results)
      for (const { at, output } of outputs) {
        if (output.kind !== 'send' || output.envelope.channel !== 'request') continue;
        const from = this.loop.lan.node(node)?.config.name;
        const to = this.names.get(output.envelope.to);
        if (from && to && from !== to)
          this.sent(from, to, output.envelope.payload as NetPayload, at);
      }
  }

  private sent(from: string, to: string, payload: NetPayload, sentAt: number): void {
    if (payload.net === 'connect' && !this.attempts.has(payload.packet.flow)) {
      const connection = payload.packet.flow;
      this.attempts.set(connection, this.add('connect', { from, to, connection, sentAt }));
    }
    if (payload.net !== 'segment' || payload.segment.kind !== 'data') return;
    const { flow: connection, toServer } = payload;
    const { seq, data, fin } = payload.segment;
    const key = `${connection} ${from} ${toServer}`;
    const stream: Stream = this.streams.get(key) ?? { sent: seq, ends: new Map() };
    this.streams.set(key, stream);
    const fresh = data.subarray(Math.max(0, stream.sent - seq));
    stream.sent = Math.max(stream.sent, seq + data.length);
    const attempt = this.attempts.get(connection);
    if (attempt && fresh.length > 0) this.drafts.delete(attempt);
    this.read(stream, fresh, toServer, { from, to, connection, sentAt });
    if (fin && stream.open) this.close(stream, stream.open.message);
  }

  private read(stream: Stream, bytes: Uint8Array, toServer: boolean, origin: Origin): void {
    for (let rest = bytes; rest.length > 0;) {
      if (!stream.open && !HTTP_START.test(decodeUtf8(rest.subarray(0, 9)))) {
        const message = this.add('data', origin);
        message.body = decodeUtf8(rest.subarray(0, MAX_BODY_LENGTH));
        stream.ends.set(message, stream.sent);
        return this.close(stream, message);
      }
      const kind = toServer ? 'request' : 'answer';
      stream.open ??= { reader: new HttpReader(kind), message: this.add(kind, origin) };
      const { reader, message } = stream.open;
      const body = reader.feed(rest).subarray(0, MAX_BODY_LENGTH);
      message.body = (message.body + decodeUtf8(body)).slice(0, MAX_BODY_LENGTH);
      const [method = '', path = ''] = reader.head?.text.split(' ', 2) ?? [];
      Object.assign(message, toServer ? { method, path } : { status: reader.head?.status ?? 0 });
      // Its first part may have arrived, but a message arrives with its last.
      message.arrivedAt = undefined;
      stream.ends.set(message, stream.sent);
      rest = reader.done ? reader.rest : NO_BYTES;
      if (reader.done) this.close(stream, message);
    }
  }

  private close(stream: Stream, { kind, from, to }: Draft): void {
    stream.open = undefined;
    this.count++;
    if (kind !== 'request') this.answers.set(`${from} ${to}`, this.answerCount(from, to) + 1);
  }

  private arrived(from: string, payload: NetPayload, at: number): void {
    const attempt = payload.net === 'connect' && this.attempts.get(payload.packet.flow);
    if (attempt) attempt.arrivedAt ??= at;
    if (payload.net !== 'segment' || payload.segment.kind !== 'data') return;
    const { seq, data } = payload.segment;
    const ends = this.streams.get(`${payload.flow} ${from} ${payload.toServer}`)?.ends;
    for (const [message, end] of ends ?? []) {
      if (end <= seq || end > seq + data.length) continue;
      message.arrivedAt = at;
      ends?.delete(message);
    }
  }

  private add(kind: ReplicaMessage['kind'], origin: Origin): Draft {
    const message = { kind, ...origin, arrivedAt: undefined, body: '' };
    if (this.drafts.size < MAX_MESSAGES) this.drafts.add(message);
    return message;
  }
}
