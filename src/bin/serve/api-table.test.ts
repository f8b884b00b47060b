/** `docs/engine-api.md` is made of the routers: `npx vitest run api-table -u` writes it anew. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ENGINE_ROUTES } from '../../docker/engine';
import { SWARM_ROUTES } from '../../cluster/swarm';

const HEAD = `# Endpoints of the Engine API

Each simulated machine answers these, with and without a version in front (\`/v1.41\`): every endpoint of the API's versions
1.24 to 1.51 works, or says with status 501 why it does not. Any other path is "page not found". An engine of 28 answers each
version with the fields that it has.

\`npx vitest run api-table -u\` makes the table of the routers.

| endpoint | |
|---|---|
`;

test('the table in the docs is that of the routers', async () => {
  const rows = new Map<string, string>();
  for (const { line, missing, isExperimental, since, until } of [
    ...ENGINE_ROUTES,
    ...SWARM_ROUTES,
  ]) {
    const [method = '', path = ''] = line.replaceAll(':.*}', '}').split(' ');
    const known = [since && ` since ${since}`, until && ` before ${until}`].filter(Boolean).join();
    const engines = known === '' ? '' : `; engines with an API${known}`;
    const usual = isExperimental
      ? '501, experimental mode is off, as on a default engine'
      : 'works';
    const answer = missing === undefined ? usual : `501, not simulated: ${missing}`;
    if (!path.startsWith('/simulated/')) rows.set(`${path} ${method}`, answer + engines);
  }
  const lines = [...rows.keys()].toSorted().map((key) => {
    const [path, method] = key.split(' ');
    return `| \`${method} ${path}\` | ${rows.get(key)} |\n`;
  });
  await expect(HEAD + lines.join('')).toMatchFileSnapshot('../../../docs/engine-api.md');
});

test('every endpoint that the API documents is there', () => {
  const file = join(import.meta.dirname, 'testdata/endpoints-1.51.txt');
  const bare = (line: string) => line.replace(/\{[^}]*\}/g, '{}');
  const own = new Set([...ENGINE_ROUTES, ...SWARM_ROUTES].map(({ line }) => bare(line)));
  const documented = readFileSync(file, 'utf8').trim().split('\n');
  expect(documented.length).toBeGreaterThan(100);
  expect(documented.filter((line) => !own.has(bare(line)))).toEqual([]);
});
