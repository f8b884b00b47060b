/** `docs/engine-api.md` is generated from the routers. Regenerate it with `npx vitest run api-table -u`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ENGINE_ROUTES } from '../../docker/engine';
import { SWARM_ROUTES } from '../../cluster/swarm';

const HEAD = `# Engine API endpoints

Each simulated node serves these endpoints, with or without a version prefix such as \`/v1.41\`. Every endpoint of API
versions 1.24 to 1.51 is either supported or returns status 501 with the reason. Any other path returns "page not found".
A Docker 28 engine responds with the fields of the API version that the client requests.

To connect a client, see [Real Docker clients](clients.md).

This page is generated from the API routers. To update it, run \`npx vitest run api-table -u\`.

| Endpoint | Status |
|---|---|
`;

test('the table in the docs matches the routers', async () => {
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
  const lines = [...rows.keys()].toSorted().map((key) => {
    const [path, method] = key.split(' ');
    return `| \`${method} ${path}\` | ${rows.get(key)} |\n`;
  });
  await expect(HEAD + lines.join('')).toMatchFileSnapshot('../../../docs/engine-api.md');
});

test('every endpoint in the API reference exists', () => {
  const file = join(import.meta.dirname, 'testdata/endpoints-1.51.txt');
  const bare = (line: string) => line.replace(/\{[^}]*\}/g, '{}');
  const own = new Set([...ENGINE_ROUTES, ...SWARM_ROUTES].map(({ line }) => bare(line)));
  const documented = readFileSync(file, 'utf8').trim().split('\n');
  expect(documented.length).toBeGreaterThan(100);
  expect(documented.filter((line) => !own.has(bare(line)))).toEqual([]);
});
