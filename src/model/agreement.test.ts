/** Facts that two parts of the page show, and that must agree. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../host/inline/index.ts';
import { sample } from '../testing/sample.ts';
import { modelOf } from './index.ts';
import { inject, must } from './cluster/testdata/swarm.ts';
import { managerChanges } from './story/swarm-changes.ts';

test.each(sample([1, 2, 3], 2))(
  'votes precede the win, and a crashed leader gets nothing, seed %i',
  (seed) => {
    const cluster = new InlineCluster({ nodes: 3, managers: 3, seed });
    const before = modelOf(cluster.report());
    inject(cluster, 'crash node1');
    cluster.takeFlights();
    cluster.runFor(40_000_000);
    const kinds = managerChanges(before, modelOf(cluster.report())).map(({ fact }) => fact.kind);
    expect(kinds.filter((kind) => kind === 'votes' || kind === 'wins')).toEqual(['votes', 'wins']);
    const sent = cluster.takeFlights().filter(({ to }) => to === 'node1');
    expect(new Set(sent.map(({ arrivesAt }) => arrivesAt))).toEqual(new Set([undefined]));
  },
);

test.each([0, 1])(
  "a build step's layer has the size in the image's history, with DOCKER_BUILDKIT=%i",
  (buildkit) => {
    const cluster = new InlineCluster({ nodes: 1, engineVersion: '29.7.2' });
    cluster.writeFile('node1', '/root/Dockerfile', 'FROM alpine\nCOPY Dockerfile /\n');
    must(cluster, 'node1', `DOCKER_BUILDKIT=${buildkit} docker build -t app .`);
    const sizes = cluster
      .takeXray()
      .flatMap(({ record }) => (record.kind === 'build-step' && record.bytes) || []);
    const [top] = cluster.getJson('node1', '/images/app/history') as { Size: number }[];
    expect(sizes).toEqual([top!.Size]);
  },
);
