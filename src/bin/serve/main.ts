/**
 * `drydock serve`: a simulated cluster without the web UI. Each node serves the Engine API on its own port,
 * so a real docker client can be pointed at it. The first node's port opens last: once it responds,
 * everything is ready.
 */
import type { AddressInfo } from 'node:net';
import { reachableName } from '../../backend/reachable-name.ts';
import type { SimulatedHost } from '../../host/index.ts';
import { namesOf, startCluster } from './cluster.ts';
import { listen } from './listen.ts';
import { readServeOptions, usageOf, type ServeOptions } from './options.ts';
import { ThisComputer } from './this-computer.ts';

/** Serves a cluster until the process is stopped. `calledAs` is the command name shown in the usage text. */
export async function serve(args: readonly string[], calledAs: string): Promise<void> {
  if (args.includes('--help') || args.includes('-h')) return console.log(usageOf(calledAs));
  let options: ServeOptions;
  try {
    options = readServeOptions(args);
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n`);
    console.error(usageOf(calledAs));
    process.exit(2);
  }
  const host = await startCluster(options);
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.on(signal, () => void host.stop().then(() => process.exit(0)));
  }
  try {
    await serveNodes(host, options);
  } catch (error) {
    const { code, message, port } = error as NodeJS.ErrnoException & { readonly port?: number };
    console.error(
      code === 'EADDRINUSE'
        ? `Port ${port} is already in use. Choose another with --port.`
        : message,
    );
    process.exit(1);
  }
}

async function serveNodes(host: SimulatedHost, options: ServeOptions): Promise<void> {
  const { port, address, writable } = options;
  const names = await namesOf(host);
  const lent = { writable, address };
  const around = new ThisComputer(host, names, (line) => console.log(line), lent);
  const ports: [string, number][] = [];
  for (const [i, name] of [...names.entries()].toReversed()) {
    const server = await listen(host, name, port === 0 ? 0 : port + i, around, address);
    ports.unshift([name, (server.address() as AddressInfo).port]);
  }
  const place = reachableName(address);
  for (const [name, own] of ports) console.log(`${name}: docker -H tcp://${place}:${own}`);
  console.log('The cluster is ready.');
  // Notify a parent that started this process with `startSwarm`. This process exits when that parent does.
  process.send?.(Object.fromEntries(ports));
  process.on('disconnect', () => process.exit(0));
}
