/** The tables of e2e/recordings/waiting, and the steps of a cell. The recorder and the replay share them. */
import { fileURLToPath } from 'node:url';

export const WAITING_FOLDER = fileURLToPath(
  new URL('../../e2e/recordings/waiting/', import.meta.url),
);

export type Runtime = 'python' | 'node' | 'go' | 'nginx';
export type Program = readonly [runtime: Runtime, command: string];
export type Cell = Readonly<Record<string, string | number | boolean>>;
/** Cells by row and column. */
export type Table = Record<string, Record<string, Cell>>;

export interface Started {
  /** Both streams so far. */
  output(): string;
  exitCode(): number | undefined;
  terminate(): void;
}

/** One network namespace, real or simulated. Commands run in the folder `programs`. */
export interface Place {
  start(program: Program): Started;
  /** Waits until the condition holds or the time has passed. */
  until(condition: () => boolean, seconds: number): Promise<void>;
  seconds(): number;
}

const NGINX: Program = ['nginx', 'nginx -c "$PWD/nginx.conf"'];

const CLIENTS: Readonly<Record<string, Program>> = {
  'python-socket': ['python', 'python client_socket.py'],
  'python-urllib': ['python', 'python client_urllib.py'],
  'python-requests': ['python', 'python client_requests.py'],
  'python-httpx': ['python', 'python client_httpx.py'],
  'python-asyncio': ['python', 'python client_asyncio.py'],
  'python-redis': ['python', 'python client_redis.py'],
  'node-net': ['node', 'node client-net.cjs'],
  'node-http': ['node', 'node client-http.cjs'],
  'node-fetch': ['node', 'node client-fetch.cjs'],
  go: ['go', './client'],
  curl: ['nginx', 'sh client-curl.sh'],
  nginx: ['python', 'python client_nginx.py'],
};

const SERVERS: Readonly<Record<string, Program>> = {
  flask: ['python', 'python app_flask.py'],
  'gunicorn-workers': ['python', 'python -m gunicorn --workers 2 app_flask:app'],
  'gunicorn-threads': ['python', 'python -m gunicorn --threads 3 app_flask:app'],
  uvicorn: ['python', 'python -m uvicorn app_fastapi:app'],
  'http-server': ['python', 'python app_http_server.py HTTPServer'],
  'http-server-threads': ['python', 'python app_http_server.py ThreadingHTTPServer'],
  node: ['node', 'node app.cjs'],
  go: ['go', './app'],
  nginx: NGINX,
};

export const BUILD_GO = 'go build client.go && go build app.go';
const PATIENCE_SECONDS = 30;

/** A busy computer is late but never early, so most of a second is rounded down. */
const rounded = (seconds: number) => Math.floor(seconds + 0.25);

const ended = (place: Place, program: Started) =>
  place.until(() => program.exitCode() !== undefined, PATIENCE_SECONDS);

async function resultOf(place: Place, program: Started): Promise<Cell> {
  await ended(place, program);
  const line = /^\{.*\}$/m.exec(program.output())?.[0];
  if (!line) return { outcome: `no result: ${program.output()}` };
  const result = JSON.parse(line) as Cell;
  return { ...result, seconds: rounded(Number(result['seconds'])) };
}

async function startPeer(place: Place, behavior: string): Promise<Started> {
  const peer = place.start(['python', `python peer.py ${behavior}`]);
  await place.until(() => peer.output().includes('ready'), PATIENCE_SECONDS);
  if (!peer.output().includes('ready')) throw new Error(`The peer didn't start: ${peer.output()}`);
  return peer;
}

async function playClient(place: Place, row: string, behavior: string): Promise<Cell> {
  const peer = await startPeer(place, behavior);
  if (row === 'nginx') {
    const nginx = place.start(NGINX);
    const driver = place.start(['python', 'python driver.py start']);
    await ended(place, driver);
    if (driver.exitCode() !== 0) throw new Error(`nginx didn't start: ${nginx.output()}`);
  }
  const [runtime, command] = CLIENTS[row]!;
  const isKept = behavior === 'kept';
  const result = await resultOf(place, place.start([runtime, `${command} ${isKept ? 3 : 1}`]));
  if (!isKept) return result;
  return { ...result, connections: peer.output().match(/^connection$/gm)?.length ?? 0 };
}

async function playServer(place: Place, row: string, situation: string): Promise<Cell> {
  if (row === 'nginx') await startPeer(place, 'healthy');
  const server = place.start(SERVERS[row]!);
  const driver = place.start(['python', `python driver.py ${situation}`]);
  if (situation === 'sigterm') {
    await place.until(() => driver.output().includes('sent'), PATIENCE_SECONDS);
    await place.until(() => false, 1);
    const signaledAt = place.seconds();
    server.terminate();
    await ended(place, server);
    const exitSeconds = rounded(place.seconds() - signaledAt);
    return { ...(await resultOf(place, driver)), exit: server.exitCode() ?? 'none', exitSeconds };
  }
  const result = await resultOf(place, driver);
  if (situation !== 'leaves') return result;
  const said = [...server.output().matchAll(/handler: (.*)/g)].map((match) => match[1]);
  return { ...result, handler: said.join(', ') };
}

export const TABLES = [
  {
    name: 'clients',
    rows: Object.keys(CLIENTS),
    columns: ['refuses', 'drops', 'silent', 'stalls', 'closes', 'resets', 'kept'],
    play: playClient,
  },
  {
    name: 'servers',
    rows: Object.keys(SERVERS),
    columns: ['five', 'self', 'leaves', 'sigterm'],
    play: playServer,
  },
] as const;
