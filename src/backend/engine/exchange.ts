/**
 * HTTP exchanges with a real engine over its Unix socket: buffered responses for the backend's own queries,
 * and two-way streams for the page's requests. The backend's own queries omit the API version, so that each
 * engine uses its newest one. Docker 29.0 would reject the API version of Docker 20.10.
 */
import { request, type IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ApiHead, ApiRequest, LookAnswer } from '../../api/index.ts';
import { encodeUtf8 } from '../../lib/base/index.ts';
import type { ApiExchange, ApiHandlers } from '../../host/index.ts';
import { messageOf } from '../faults.ts';

export const ANSWER_MAX_BYTES = 256 << 20;
/** Headers from the browser side that aren't forwarded to the engine. */
const DROPPED = ['host', 'connection', 'content-length', 'transfer-encoding', 'trailer', 'expect'];

/** Converts a Buffer to a plain byte array, which lacks Buffer's custom JSON serialization. */
export function plain(bytes: Buffer): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}

export function json(status: number, value: unknown): LookAnswer {
  const headers = { 'Content-Type': 'application/json' };
  return { status, headers, body: encodeUtf8(JSON.stringify(value)) };
}

/** An engine's response to a malformed request. */
export const badRequest = (thrown: unknown): LookAnswer =>
  json(400, { message: messageOf(thrown) });

export function get(socketPath: string, path: string, timeoutMs: number): Promise<LookAnswer> {
  return ask(socketPath, { method: 'GET', path, headers: {}, body: new Uint8Array() }, timeoutMs);
}

/** Undefined if the engine refuses the query, or doesn't respond in time. */
export async function getJson<T>(
  socketPath: string,
  path: string,
  timeoutMs = 8000,
): Promise<T | undefined> {
  const { status, body } = await get(socketPath, path, timeoutMs);
  return status === 200 ? (JSON.parse(Buffer.from(body).toString()) as T) : undefined;
}

/**
 * Sends one Engine API request and reads the complete response. The status is 0 if there is no response in
 * time.
 */
export function ask(socketPath: string, call: ApiRequest, timeoutMs: number): Promise<LookAnswer> {
  return askFor(socketPath, call, timeoutMs).catch(badRequest);
}

function askFor(socketPath: string, call: ApiRequest, timeoutMs: number): Promise<LookAnswer> {
  return new Promise((resolve) => {
    const nothing: LookAnswer = { status: 0, headers: {}, body: new Uint8Array() };
    const { method, path, headers, body } = call;
    const sent = request({ socketPath, method, path, headers: kept(headers) }, (answer) => {
      const parts: Buffer[] = [];
      let size = 0;
      answer.on('data', (part: Buffer) => {
        parts.push(part);
        size += part.length;
        if (size > ANSWER_MAX_BYTES) sent.destroy();
      });
      answer.on('end', () => {
        const { statusCode: status = 0 } = answer;
        resolve({ status, headers: named(answer), body: plain(Buffer.concat(parts)) });
      });
      answer.on('error', () => resolve(nothing));
      answer.on('close', () => resolve(nothing));
    });
    const late = setTimeout(() => sent.destroy(), timeoutMs);
    sent.on('close', () => clearTimeout(late));
    sent.on('error', () => resolve(nothing));
    sent.end(body);
  });
}

/**
 * Opens an exchange with a streamed response, which may become a raw stream. Throws if the request can't be
 * expressed in HTTP.
 */
export function open(socketPath: string, call: ApiRequest, handlers: ApiHandlers): ApiExchange {
  const { method, path, headers, body } = call;
  const held: Uint8Array[] = [];
  let raw: Duplex | undefined;
  let inputClosed = false;
  let ended = false;
  const end = () => {
    if (!ended) handlers.end();
    ended = true;
  };
  const hijack = headers['upgrade'] === undefined ? {} : { connection: 'Upgrade' };
  const sent = request({ socketPath, method, path, headers: { ...kept(headers), ...hijack } });
  sent.on('response', (answer) => {
    handlers.head(headOf(answer, false));
    answer.on('data', (bytes: Buffer) => handlers.data(plain(bytes)));
    answer.on('end', end);
    answer.on('error', end);
  });
  sent.on('upgrade', (answer, socket, first) => {
    raw = socket;
    handlers.head(headOf(answer, true));
    if (first.length > 0) handlers.data(plain(first));
    socket.on('data', (bytes: Buffer) => handlers.data(plain(bytes)));
    socket.on('end', end);
    socket.on('error', end);
    for (const bytes of held) socket.write(bytes);
    if (inputClosed) socket.end();
  });
  sent.on('error', end);
  sent.on('close', () => {
    if (!raw) end();
  });
  sent.end(body);
  return {
    send: (bytes) => void (raw ? raw.write(bytes) : held.push(bytes)),
    closeInput: () => {
      inputClosed = true;
      raw?.end();
    },
    hangUp: () => {
      ended = true;
      raw?.destroy();
      sent.destroy();
    },
  };
}

function headOf(answer: IncomingMessage, hijacked: boolean): ApiHead {
  return { status: answer.statusCode ?? 0, headers: named(answer), hijacked };
}

/** The headers, with their names spelled as the engine sent them. */
function named({ rawHeaders }: IncomingMessage): Record<string, string> {
  const headers: Record<string, string> = {};
  for (let at = 0; at < rawHeaders.length; at += 2) headers[rawHeaders[at]!] = rawHeaders[at + 1]!;
  return headers;
}

function kept(headers: Readonly<Record<string, string>>): Record<string, string> {
  const rest = Object.entries(headers).filter(([name]) => !DROPPED.includes(name.toLowerCase()));
  return { ...Object.fromEntries(rest), host: 'docker' };
}
