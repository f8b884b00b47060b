/** `drydock`: serves the built page, and opens it in a browser if run interactively. */
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import fastify from 'fastify';
import open from 'open';
import { startPage } from '../backend/page-port.ts';
import { serveStaticFiles } from '../backend/static-files.ts';

/** Folder of the built page. */
export const PAGE = fileURLToPath(new URL('../../dist', import.meta.url));
/** The page as one file, which still lacks its packs (single-page.ts). */
export const SINGLE_PAGE = fileURLToPath(
  new URL('../../programs/single/index.html', import.meta.url),
);

export async function servePage(args: readonly string[], usage: string): Promise<void> {
  const { host, port, opens } = optionsOf(args, usage);
  const listen = (at: number, headers: Record<string, string>) => listenAt(host, at, headers);
  try {
    const { address } = await startPage({ root: PAGE, host, port, listen });
    if (opens) openBrowser(address);
  } catch (error) {
    console.error((error as Error).message);
    process.exit(1);
  }
}

function optionsOf(args: readonly string[], usage: string) {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        host: { type: 'string', default: '127.0.0.1' },
        port: { type: 'string' },
        'no-open': { type: 'boolean', default: false },
      },
    });
    const { host, port } = values;
    if (port !== undefined && !/^\d{1,5}$/.test(port))
      throw new Error(`invalid port "${port}": expected a number`);
    return { host, port, opens: !values['no-open'] && process.stdout.isTTY };
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`);
    process.exit(2);
  }
}

async function listenAt(host: string, port: number, headers: Record<string, string>) {
  const server = fastify();
  server.addHook('onRequest', async (_request, reply) => void reply.headers(headers));
  await serveStaticFiles(server, { root: PAGE });
  await server.listen({ host, port });
  return (server.server.address() as AddressInfo).port;
}

/** If opening the browser fails, the URL is still printed in the terminal. */
export function openBrowser(address: string): void {
  open(address).catch(() => undefined);
}
