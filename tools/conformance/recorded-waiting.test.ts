/** Compares how clients and servers wait, time out and overlap with the real programs (e2e/recordings/waiting). */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { sample } from '../../src/testing/sample.ts';
import { BUILD_GO, TABLES, WAITING_FOLDER } from './waiting-tables.ts';
import type { Place, Runtime, Table } from './waiting-tables.ts';

const IMAGES: Readonly<Record<Runtime, string>> = {
  python: 'python-with-packages',
  node: 'node:20.9',
  go: 'golang:1.21',
  nginx: 'nginx:1.25.3',
};
const RUN = 'docker run --init --network host -v /srv/waiting:/app -w /app';
const SETUP = `set -e
docker run --name pip python:3.11 pip install flask gunicorn fastapi uvicorn requests httpx redis
docker commit pip ${IMAGES.python}
docker pull ${IMAGES.node}
docker pull ${IMAGES.nginx}
${RUN} ${IMAGES.go} sh -c '${BUILD_GO}'`;

const read = (name: string): unknown =>
  JSON.parse(readFileSync(join(WAITING_FOLDER, `${name}.json`), 'utf8'));
/** Reasons, by the name of the cell's test. */
const KNOWN = read('known-differences') as Record<string, string>;

let prepared: InlineCluster;
beforeAll(() => {
  prepared = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  const programs = join(WAITING_FOLDER, 'programs');
  prepared.exec('node1', 'mkdir -p /srv/waiting');
  for (const name of readdirSync(programs).toSorted())
    prepared.writeFile('node1', `/srv/waiting/${name}`, readFileSync(join(programs, name)));
  const { exitCode, stderr } = prepared.exec('node1', SETUP, { timeoutUs: 900 * SECOND_US });
  if (exitCode !== 0) throw new Error(stderr);
}, 120_000);

function placeOn(cluster: InlineCluster): Place {
  let containers = 0;
  return {
    start([runtime, command]) {
      const name = `program${containers++}`;
      const line = `${RUN} --name ${name} ${IMAGES[runtime]} sh -c 'exec ${command}' 2>&1`;
      const run = cluster.startExec('node1', line);
      return {
        output: () => run.stdout,
        exitCode: () => run.exitCode,
        terminate: () => void cluster.startExec('node1', `docker kill -s TERM ${name}`),
      };
    },
    until: async (condition, seconds) => void cluster.runUntil(condition, seconds * SECOND_US),
    seconds: () => cluster.now / SECOND_US,
  };
}

for (const { name, rows, columns, play } of TABLES) {
  const recorded = read(name) as Table;
  const cells = rows.flatMap((row) =>
    columns.map((column) => [`${name}/${row}/${column}`, row, column] as const),
  );

  test.each(sample(cells, 17))('%s', async (cell, row, column) => {
    const cluster = prepared.clone();
    const simulated = await play(placeOn(cluster), row, column);
    const real = recorded[row]![column]!;
    if (cell in KNOWN) {
      expect(simulated, 'A known difference still differs').not.toEqual(real);
      expect(cluster.notices().length, 'Notices').toBeGreaterThan(prepared.notices().length);
    } else {
      expect(simulated).toEqual(real);
    }
  });

  test(`at least 95% of the ${name} table must match`, () => {
    const differing = cells.filter(([cell]) => cell in KNOWN);
    expect(differing.length / cells.length).toBeLessThanOrEqual(0.05);
  });
}
