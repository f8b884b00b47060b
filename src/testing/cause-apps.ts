/** Two apps under traffic, and what the App view and the waterfall say about them. Each starts only once. */
import { sumOfCounts, type RequestSecond } from '../api/index.ts';
import { InlineCluster } from '../host/inline/index.ts';
import { SECOND_US, oncePer } from '../lib/base/index.ts';
import { appMapOf } from '../model/app-map/index.ts';
import { modelOf } from '../model/index.ts';
import { inOrder, isNoticed, waterfallOf, type Waterfall } from '../model/waterfall/index.ts';
import { explain, linkText, tryFixes, withExperiment, type Fix } from '../model/why/index.ts';
import { troubleText } from '../ui/views/app/words.ts';
import { sentenceOf } from '../ui/views/request/call-words.ts';
import { callsOf } from './call-records.ts';
import { sourceOf } from './why-cases.ts';

export interface App {
  readonly name: string;
  /** The flags, image and command of each service. The first one gets the traffic. */
  readonly services: Readonly<Record<string, string>>;
}

export const python = (source: string) =>
  `--stop-signal KILL python:3.12-slim python -c '${source}'`;
export const node = (source: string) => `--stop-signal KILL node:22-alpine node -e '${source}'`;

/** Each request makes two calls to Redis, on new connections, and computes for 10 ms. */
const API = `import http.server as h, socket, time
def count():
  with socket.create_connection(("redis", 6379)) as db:
    db.sendall(b"*2\\r\\n$4\\r\\nINCR\\r\\n$1\\r\\nn\\r\\n"); assert db.recv(99)
class Page(h.BaseHTTPRequestHandler):
  def do_GET(self):
    count(); count()
    until = time.process_time() + 0.01
    while time.process_time() < until: pass
    self.send_response(200); self.end_headers()
h.ThreadingHTTPServer(("", 80), Page).serve_forever()`;

export const CHAIN: App = {
  name: 'chain',
  services: {
    proxy: `nginx:alpine sh -c 'echo "server { location / { proxy_pass http://api; } }" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'`,
    api: `--replicas 2 ${python(API)}`,
    redis: 'redis:alpine',
  },
};

const GATEWAY = `const get = async (name) => (await fetch("http://" + name)).text();
require("http").createServer((_, response) => Promise.all(["prices", "stock", "reviews"].map(get)).then(
  () => response.end("ok"), () => response.writeHead(502).end())).listen(80)`;

/** The three calls overlap. `prices` has one worker, and `reviews` keeps its connections alive. */
export const FAN_OUT: App = {
  name: 'fan-out',
  services: {
    gateway: node(GATEWAY),
    prices: '--stop-signal KILL -e COST_MS=20 lab/shop',
    stock: '--replicas 2 --stop-signal KILL -e COST_MS=10 lab/shop',
    reviews: node('require("http").createServer((_, response) => response.end("ok")).listen(80)'),
  },
};

/** Runs a shell command on a node, or else a `chaos` command. */
function run(cluster: InlineCluster, line: string, node?: string): void {
  const result = node ? cluster.exec(node, line) : cluster.chaos(line);
  if (result.exitCode !== 0) throw new Error(`${line}: ${JSON.stringify(result)}`);
}

const started = oncePer(({ services }: App) => {
  const cluster = new InlineCluster({ seed: 1, nodes: 2, managers: 1 });
  run(cluster, 'docker network create -d overlay net', 'node1');
  for (const [i, [name, rest]] of [...Object.entries(services).entries()].reverse()) {
    const port = i === 0 ? '-p 80:80' : '';
    run(cluster, `docker service create -q --name ${name} --network net ${port} ${rest}`, 'node1');
  }
  run(cluster, 'traffic 80 5');
  cluster.runFor(3 * SECOND_US);
  return cluster;
});

/** A copy of the app after these steps: `chaos` commands, `docker` commands, and seconds to wait. */
export function appAfter(app: App, steps: readonly (string | number)[]): InlineCluster {
  const cluster = started(app).clone();
  for (const step of steps) {
    if (typeof step === 'number') cluster.runFor(step * SECOND_US);
    else run(cluster, step, step.startsWith('docker ') ? 'node1' : undefined);
  }
  return cluster;
}

export interface Said {
  readonly headline: string;
  /** The names of the boxes that have a border. */
  readonly borders: readonly string[];
  /** The requests that ended last, after the latest one that was noticed. */
  readonly requests: readonly { readonly waterfall: Waterfall; readonly sentence: string }[];
  /** Whether one of the latest requests has failed, or was slow. */
  readonly isNoticed: boolean;
}

export function saidAbout(cluster: InlineCluster, read = callsOf): Said {
  const records = read(cluster);
  const map = appMapOf(modelOf(cluster.report({ withCalls: true })), records);
  const latest = inOrder(records.traffic());
  const ended = latest.filter(({ endedAt }) => endedAt !== undefined);
  const noticed = ended.findLast((call) => isNoticed(call, records.now));
  const requests = ended
    .filter((call, i) => call === noticed || i >= ended.length - 4)
    .map(({ id }) => {
      const waterfall = waterfallOf(read(cluster, id), id)!;
      return {
        waterfall,
        sentence: sentenceOf(waterfall, undefined, { nodes: [], cuts: [] }, true),
      };
    });
  return {
    headline: troubleText(map),
    borders: map.troubles.flatMap(({ box }) => map.boxes.find(({ id }) => id === box)?.name ?? []),
    requests,
    isNoticed: latest.some((call) => isNoticed(call, records.now)),
  };
}

/** Why?'s whole answer about a request. */
export async function askWhy(cluster: InlineCluster, id: string) {
  const source = sourceOf(cluster);
  const found = await explain(source, { type: 'request', name: id });
  const { links, fixes } = await withExperiment(cluster, source.model, found);
  return { lines: links.map(linkText), fix: await tryFixes(cluster, fixes) };
}

/** Runs a fix, and counts the requests of five seconds, once the app has had time to recover. */
export function countsAfter(cluster: InlineCluster, { commands }: Fix) {
  for (const { node, command } of commands) run(cluster, command, node);
  const failedOf = ({ failed }: RequestSecond) => sumOfCounts(failed);
  // Requests of the last seconds may still be open.
  const latest = () => cluster.requests()!.seconds.slice(-8, -3);
  cluster.runFor(8 * SECOND_US);
  for (let i = 0; i < 8 && latest().some(failedOf); i++) cluster.runFor(5 * SECOND_US);
  const seconds = latest();
  return {
    answered: seconds.reduce((sum, { answered }) => sum + sumOfCounts(answered), 0),
    failed: seconds.reduce((sum, each) => sum + failedOf(each), 0),
  };
}

/** The steps of each fault in a service: a mild one, and a severe one. */
const FAULTS: Readonly<Record<string, (name: string) => (string | number)[][]>> = {
  delay: (name) => ['100ms', '1500ms'].map((time) => [`delay ${name} ${time}`, 5]),
  hang: (name) => [
    [`hang ${name}.1`, 1, `hang ${name}.1 off`, 0.1],
    [`hang ${name}`, 5],
  ],
  kill: (name) => [
    [`kill ${name}.1`, 1],
    [`kill ${name}`, 4],
  ],
  cpu: (name) =>
    ['0.1', '0.01'].map((cpus) => [`docker service update -q --limit-cpu ${cpus} ${name}`, 6]),
};

export const CAUSE_CASES = [CHAIN, FAN_OUT].flatMap((app) =>
  Object.keys(app.services).flatMap((service) =>
    Object.entries(FAULTS).flatMap(([fault, stepsFor]) =>
      stepsFor(service).map((steps, i) => {
        const name = `${app.name}: ${i ? 'severe' : 'mild'} ${fault} in ${service}`;
        return { name, app, service, fault, isSevere: i > 0, steps };
      }),
    ),
  ),
);
