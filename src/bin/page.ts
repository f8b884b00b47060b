/** `drydock`: serves the built page, and opens it in a browser if run interactively. */
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import fastify from 'fastify';
import open from 'open';
import { reachableName } from '../backend/reachable-name';
import { serveStaticFiles } from '../backend/static-files';

/** Folder of the built page. */
export const PAGE = fileURLToPath(new URL('../../dist', import.meta.url));
/** The page as one file, which still lacks its packs (single-page.ts). */
export const SINGLE_PAGE = fileURLToPath(
  new URL('../../programs/single/index.html', import.meta.url),
);
const PORT = 4173;
const PORTS_TRIED = 20;

export async function servePage(args: readonly string[], usage: string): Promise<void> {
  const { host, port, opens } = optionsOf(args, usage);
  const wanted = port === undefined ? PORT : Number(port);
  const tries = port === undefined ? PORTS_TRIED : 1;
  const own = await listenFrom(host, wanted, tries);
  const address = `http://${reachableName(host)}:${own}/`;
  console.log(`Drydock is ready at ${address}`);
  if (opens) openBrowser(address);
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

/** Listens on the first free port, starting at the given one. */
async function listenFrom(host: string, port: number, tries: number): Promise<number> {
  const server = fastify();
  await serveStaticFiles(server, { root: PAGE });
  try {
    await server.listen({ host, port });
    return (server.server.address() as AddressInfo).port;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE' && tries > 1) return listenFrom(host, port + 1, tries - 1);
    console.error(
      code === 'EADDRINUSE'
        ? `Port ${port} is already in use. Choose another with --port.`
        : message,
    );
    process.exit(1);
  }
}

/** If opening the browser fails, the URL is still printed in the terminal. */
export function openBrowser(address: string): void {
  open(address).catch(() => undefined);
}
