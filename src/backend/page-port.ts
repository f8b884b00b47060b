/**
 * The port of `drydock` and `npm start`. A browser keeps saved work separately for each host name and port, so the
 * page stays at its usual address if it can.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { reachableName } from './reachable-name.ts';

const USUAL_PORT = 4173;
const PORTS_TRIED = 20;
const PROBE_MS = 2000;
/** The service worker's script has a hash of the whole build. */
const BUILD_FILE = 'sw.js';
/** Tells the plain page from a class, real mode and a written site, which serve the same build. */
const PLAIN_HEADER = 'Drydock-Plain-Page';

const addressOf = (host: string, port: number) => `http://${reachableName(host)}:${port}/`;

export const USUAL_ADDRESS = addressOf('127.0.0.1', USUAL_PORT);

export interface PageServer {
  /** The folder of the built page. */
  readonly root: string;
  readonly host: string;
  /** The value of `--port`. */
  readonly port: string | undefined;
  /** Starts a server that sends `headers` with every file. Resolves to its port. */
  readonly listen: (port: number, headers: Record<string, string>) => Promise<number>;
}

async function servesSamePage(address: string, root: string): Promise<boolean> {
  try {
    const signal = AbortSignal.timeout(PROBE_MS);
    const answer = await fetch(address + BUILD_FILE, { signal, redirect: 'error' });
    if (answer.headers.has(PLAIN_HEADER))
      return (await answer.text()) === readFileSync(join(root, BUILD_FILE), 'utf8');
    await answer.body?.cancel();
    return false;
  } catch {
    return false;
  }
}

/** Undefined if the port is taken. Vite's error for that has no code. */
const listenIfFree = ({ listen }: PageServer, port: number) =>
  listen(port, { [PLAIN_HEADER]: '1' }).catch((error: Error) => {
    if (!error.message.includes('already in use')) throw error;
    return undefined;
  });

/** Serves the page, unless the usual port already does, and prints its address. Throws a message for the user. */
export async function startPage(server: PageServer, usualPort = USUAL_PORT) {
  const { root, host, port } = server;
  const first = port === undefined ? usualPort : Number(port);
  const usual = addressOf(host, first);
  let own = await listenIfFree(server, first);
  if (own === undefined && port === undefined) {
    if (await servesSamePage(usual, root)) {
      console.log(`Drydock is already running at ${usual}`);
      return { address: usual, isServing: false };
    }
    console.error(`Port ${first} is in use by another program, or by a different Drydock.
Your browser keeps saved work by address, so runs, progress and grades from
${usual} won't appear at another one. To get back to them, stop
that program and start Drydock again.`);
    for (let next = first + 1; own === undefined && next < first + PORTS_TRIED; next++)
      own = await listenIfFree(server, next);
  }
  if (own === undefined)
    throw new Error(`Port ${first} is already in use. Choose another with --port.`);
  const address = addressOf(host, own);
  console.log(`Drydock is ready at ${address}`);
  return { address, isServing: true };
}
