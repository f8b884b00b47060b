/**
 * A blob's bytes from upstream, across broken connections. containerd resumes at once, and gives up if that
 * fails, so a download that many engines follow has to recover by itself.
 */
import type { IncomingMessage } from 'node:http';
import { setTimeout } from 'node:timers/promises';

/** The most attempts in a row that bring no new byte. */
const TRIES_MAX = 3;

/** Requests the blob again, from a position on. */
export type Reopen = (start: number) => Promise<IncomingMessage>;

/** The position of a response's first byte. A server may ignore `Range`, and send everything. */
const startOf = ({ headers }: IncomingMessage) =>
  Number(/^bytes (\d+)-/.exec(headers['content-range'] ?? '')?.[1] ?? 0);

export async function* resumed(first: IncomingMessage, reopen: Reopen, pauseMs: number) {
  const size = Number(first.headers['content-length'] ?? 0);
  let position = 0;
  let tries = 0;
  for (let response: IncomingMessage | undefined = first; ; response = undefined) {
    try {
      response ??= await reopen(position);
      let at = startOf(response);
      for await (const bytes of response as AsyncIterable<Buffer>) {
        if (at > position) throw new Error('it sent the wrong range');
        const unseen = bytes.subarray(position - at);
        at += bytes.length;
        if (unseen.length === 0) continue;
        position = at;
        tries = 0;
        yield unseen;
      }
      if (position >= size) return;
      throw new Error('it sent only a part');
    } catch (error) {
      // A chunked response can break after its last byte, where no range is left to ask for.
      if ((error as { readonly status?: number }).status === 416) return;
      if (tries === TRIES_MAX) throw error;
      await setTimeout(pauseMs * tries++);
    }
  }
}
