/** The manual's table of Engine API endpoints, from the routers. */
import { SWARM_ROUTES } from '../../src/cluster/swarm/index.ts';
import { ENGINE_ROUTES } from '../../src/docker/engine/index.ts';
import { generatedPage, type Files } from './generator.ts';

const HEAD = `# Engine API endpoints

Each simulated node serves these endpoints, with or without a version prefix such as \`/v1.41\`. Every endpoint of API
versions 1.24 to 1.55 is either supported or returns status 501 with the reason. Any other path returns "page not found".
Docker 28 and 29 respond with the fields of the API version that the client requests.
Docker 29 requires 1.40 or later.

To connect a client, see [Real Docker clients](../operate/clients.md).

| Endpoints | Status |
|---|---|
`;

export function engineApiFiles(): Files {
  const rows = new Map<string, string>();
  for (const { line, missing, isExperimental, since, until } of [
    ...ENGINE_ROUTES,
    ...SWARM_ROUTES,
  ]) {
    const [method = '', path = ''] = line.replaceAll(':.*}', '}').split(' ');
    const known = [since && ` ${since} or later`, until && ` earlier than ${until}`]
      .filter(Boolean)
      .join();
    const engines = known === '' ? '' : `. Only on engines with API version${known}`;
    const usual = isExperimental
      ? 'Returns 501 because experimental mode is off, as on a default engine'
      : 'Supported';
    const answer = missing === undefined ? usual : `Returns 501, not simulated: ${missing}`;
    if (!path.startsWith('/simulated/')) rows.set(`${path} ${method}`, answer + engines);
  }
  // The endpoints of one resource share a row if they have the same status.
  const groups = new Map<string, { status: string; endpoints: string[] }>();
  for (const key of [...rows.keys()].toSorted()) {
    const [path = '', method] = key.split(' ');
    const status = rows.get(key)!;
    const name = `${path.split('/')[1]} ${status}`;
    if (!groups.has(name)) groups.set(name, { status, endpoints: [] });
    groups.get(name)!.endpoints.push(`\`${method} ${path}\``);
  }
  const lines = [...groups.values()].map(
    ({ status, endpoints }) => `| ${endpoints.join(', ')} | ${status} |\n`,
  );
  return { 'docs/reference/engine-api.md': generatedPage('engine-api', HEAD + lines.join('')) };
}
