/** The address that the Browser tab opens first. */
import type { ClusterModel } from '../../model/index.ts';

/** The ports that web servers and front ends' development servers listen on, most likely first. */
const WEB_PORTS = [80, 8080, 5173, 4200, 3000, 8000, 5000];

const rankOf = (port: number) => [...WEB_PORTS, port].indexOf(port);

/** A published port that probably has a web page, preferably on `node`. */
export function firstAddress(
  { detailed, services }: ClusterModel,
  node: string,
): string | undefined {
  const bound = detailed.flatMap(({ name, engine }) =>
    (engine?.containers ?? [])
      .flatMap(({ ports }) => ports)
      .flatMap(({ PublicPort: port, PrivatePort }) =>
        port ? { name, port, rank: rankOf(PrivatePort) } : [],
      ),
  );
  const routed = services.flatMap(({ ports }) =>
    ports.map((port) => ({ name: node, port, rank: rankOf(port) })),
  );
  const [first] = [...bound, ...routed].sort(
    (a, b) => Number(b.name === node) - Number(a.name === node) || a.rank - b.rank,
  );
  return first && `http://${first.name}:${first.port}/`;
}
