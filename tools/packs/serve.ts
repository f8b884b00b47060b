/** Serving of packs that may not be made yet, for `npm start` and `npm run dev`. */
import { existsSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** The limit on a request's wait for its pack, because the whole cluster waits with it. */
const WAIT_MS = 60_000;
const POLL_MS = 100;

/** The reason that simulated programs print (host/packs/left-out.ts). */
export const LEFT_OUT = {
  file: 'left-out.json',
  text: JSON.stringify({
    why: 'its pack is missing; run "npm run build" in the Drydock checkout, with access to the npm registry',
  }),
};

/** Writes as many of the packs as it can. */
export type MakePacks = (packs: readonly string[]) => Promise<unknown>;

/** `start` makes all packs in the background. After that, a request for a missing pack tries that pack again. */
export function packServer(folder: string, packs: readonly string[], make: MakePacks) {
  const fileOf = (pack: string) => join(folder, `${pack}.pack`);
  const exists = (pack: string) => existsSync(fileOf(pack));
  const making = new Set<string>();

  function start(wanted = packs): void {
    for (const pack of wanted) making.add(pack);
    void make(wanted)
      .catch(console.error)
      .finally(() => wanted.forEach((pack) => making.delete(pack)));
  }

  async function send(pack: string, response: ServerResponse): Promise<void> {
    if (!exists(pack) && !making.has(pack)) start([pack]);
    const deadline = Date.now() + WAIT_MS;
    const isComing = () => making.has(pack) && !exists(pack) && Date.now() < deadline;
    while (isComing()) await sleep(POLL_MS);
    if (exists(pack)) response.end(readFileSync(fileOf(pack)));
    else response.writeHead(404, { 'Cache-Control': 'no-store' }).end();
  }

  const handle = (
    { url }: IncomingMessage,
    response: ServerResponse,
    next: (error?: unknown) => void,
  ) => {
    const pack = packs.find((each) => url === `/packs/${each}.pack`);
    if (pack !== undefined) send(pack, response).catch(next);
    else if (url === `/${LEFT_OUT.file}` && !packs.every(exists)) response.end(LEFT_OUT.text);
    else next();
  };
  return { start, handle };
}
