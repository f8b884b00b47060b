/** Random Compose projects of up to 15 services and 4 networks, for layout tests. */
import { RandomStream } from '../lib/base/index.ts';

const SERVICES =
  'proxy web admin api auth orders search mailer worker reports migrate queue index cache db'.split(
    ' ',
  );
const NETWORKS = ['front', 'back', 'data', 'monitoring'];

export interface RandomService {
  readonly name: string;
  readonly networks: readonly string[];
  readonly needs: readonly string[];
  readonly port: number | undefined;
  readonly hasVolume: boolean;
  readonly fails: boolean;
}

/** The seed selects the numbers of services and networks in turn, so 60 seeds cover every pair. */
export function randomProject(seed: number): RandomService[] {
  const random = new RandomStream(seed, 'project');
  const chosen = random.shuffle(SERVICES).slice(0, 1 + (seed % SERVICES.length));
  const names = SERVICES.filter((name) => chosen.includes(name));
  const networks = NETWORKS.slice(0, 1 + (seed % NETWORKS.length));
  return names.map((name, i) => ({
    name,
    networks: random
      .shuffle(networks)
      .slice(0, random.pick([1, 1, 1, 1, 2, 2, 3, 4]))
      .sort(),
    needs: random.shuffle(names.slice(i + 1)).slice(0, random.pick([0, 0, 1, 1, 2, 3])),
    port: i === 0 || random.chance(1, 8) ? 8080 + i : undefined,
    hasVolume: random.chance(1, 7),
    fails: random.chance(1, 12),
  }));
}

/** The project's Compose file, in JSON syntax. */
export function composeFile(project: readonly RandomService[]): string {
  const declare = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, {}]));
  const services = project.map(({ name, networks, needs, port, hasVolume, fails }) => [
    name,
    {
      image: 'alpine',
      command: fails ? 'false' : 'sleep 1d',
      networks,
      depends_on: needs,
      ports: port && [`${port}:80`],
      volumes: hasVolume ? [`${name}:/data`] : undefined,
    },
  ]);
  return JSON.stringify({
    name: 'shop',
    services: Object.fromEntries(services),
    networks: declare(project.flatMap(({ networks }) => networks)),
    volumes: declare(project.filter(({ hasVolume }) => hasVolume).map(({ name }) => name)),
  });
}
