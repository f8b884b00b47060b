/**
 * A simulated student without a browser, who joins a backend through an invitation link and controls a
 * cluster as the page does.
 */
import { WebSocket } from 'ws';
import type { ClusterHost } from '../../src/host/index.ts';
import { createRealHost } from '../../src/host/create.ts';

/** Opens an access link and returns the session cookie that the backend sets. */
export async function enter(link: string): Promise<string> {
  const answer = await fetch(link, { redirect: 'manual' });
  const cookie = answer.headers.get('set-cookie')?.split(';')[0];
  if (cookie === undefined) throw new Error(`${link}: ${await answer.text()}`);
  return cookie;
}

/** Connects to the backend. With the cookie from an earlier visit, this returns the same member's cluster. */
export async function joinBackend(
  link: string,
  nodes: number,
  visit?: string,
): Promise<ClusterHost> {
  const cookie = visit ?? (await enter(link));
  const { origin } = new URL(link);
  const address = `${origin.replace(/^http/, 'ws')}/cluster`;
  return createRealHost(address, nodes, 'rooms', (url) => {
    const socket = new WebSocket(url, { headers: { cookie, origin } });
    // Ignore socket errors: the client reconnects by itself when it loses its connection to the backend.
    socket.on('error', () => undefined);
    return socket as unknown as globalThis.WebSocket;
  });
}

/**
 * Joins the backend and starts the member's cluster, as the page does. Notices and errors are appended to
 * `told`.
 */
export async function comeTo(link: string, nodes: number, cookie?: string, told: string[] = []) {
  const host = await joinBackend(link, nodes, cookie);
  host.onNotice((text) => told.push(text));
  host.onFailure((text) => told.push(text));
  await host.start();
  return host;
}

/** Runs a command in a new terminal and returns its output. */
export function typeAt(host: ClusterHost, node: string, line: string): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const terminal = host.openTerminal(node, 500, 30, {
      data: (data) => void (text += data),
      // Keep only the text after the marker; the terminal echoes the command before it.
      closed: () => resolve(text.split('<output>').at(-1)!),
    });
    terminal.write(`printf '<%s>' output; ${line}; exit\r`);
  });
}
