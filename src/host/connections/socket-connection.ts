/**
 * Connection to a cluster of real engines. Sends the same messages as to a worker, as JSON over one WebSocket
 * to the backend (`npm run real`). Control calls carry an ID that their responses echo.
 */
import { fromJson, toJson, english } from '../../lib/base/index.ts';
import {
  MESSAGE_FILE_MB,
  MESSAGE_MAX_BYTES,
  type ClusterControl,
  type FromCluster,
  type ToCluster,
} from '../protocol/messages.ts';
import type { Connect } from '../protocol/connection.ts';

/** A message from the page to the backend. */
export type ToBackend =
  | { readonly batch: readonly ToCluster[] }
  | { readonly call: number; readonly name: string; readonly args: readonly unknown[] };

/** A message from the backend to the page. */
export type FromBackend =
  | { readonly batch: readonly FromCluster[] }
  | { readonly answer: number; readonly value?: unknown; readonly error?: string };

interface Waiting {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** The error message for a connection that closed without a reason. */
export const LOST = english`The connection to the backend was lost`;
const TOO_LARGE = english`in real mode, the page can upload files of up to ${MESSAGE_FILE_MB} MB`;

/** Lets a client other than a browser page open the socket itself, so that it can send its user's cookie. */
export type OpenSocket = (address: string) => WebSocket;

export function connectSocket(
  address: string,
  open: OpenSocket = (url) => new WebSocket(url),
): Connect {
  return (receive, broke) =>
    new Promise((resolve, reject) => {
      const socket = open(address);
      const waiting = new Map<number, Waiting>();
      let calls = 0;
      let closing = false;
      const send = (message: ToBackend) => {
        const text = toJson(message);
        // Reject an oversized message here, since the backend would close the connection on receiving it.
        if (text.length > MESSAGE_MAX_BYTES) throw new Error(TOO_LARGE);
        socket.send(text);
      };
      const call = (name: string, args: readonly unknown[]) =>
        new Promise((done, failed) => {
          send({ call: ++calls, name, args });
          waiting.set(calls, { resolve: done, reject: failed });
        });
      // Every property of this proxy is a method that calls the backend, like Comlink's proxies for workers.
      const control = new Proxy({} as ClusterControl, {
        get: (_target, name) =>
          name === 'then' ? undefined : (...args: unknown[]) => call(String(name), args),
      });
      socket.onopen = () =>
        resolve({
          control,
          post: (batch) => send({ batch }),
          close: () => {
            closing = true;
            socket.close();
          },
        });
      socket.onmessage = ({ data }) => {
        const message = fromJson(String(data)) as FromBackend;
        if ('batch' in message) return receive(message.batch);
        const { answer, value, error } = message;
        const asked = waiting.get(answer);
        waiting.delete(answer);
        if (error === undefined) asked?.resolve(value);
        else asked?.reject(new Error(error));
      };
      socket.onclose = ({ reason }) => {
        if (closing) return;
        const message = reason || LOST;
        for (const { reject: fail } of waiting.values()) fail(new Error(message));
        reject(new Error(message));
        broke(message);
      };
    });
}
