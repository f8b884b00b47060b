/** What the page reads about images from the containerd image store. */
import { expect, test } from 'vitest';
import { jsonRequest } from '../../../api/index.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { findNode } from './file-tree.ts';
import { contentsOfArchive, modelOf } from './image-model.ts';

function builtApp() {
  const cluster = new InlineCluster({ nodes: 1, engineVersion: '29.7.2' });
  cluster.writeFile('node1', '/root/app/Dockerfile', 'FROM alpine:3.18\nRUN echo hi >/first\n');
  const run = (command: string) => cluster.exec('node1', command).stdout.trim();
  return { cluster, run, id: run('docker build -q -t alice/app app') };
}

test(
  "a container's layers can be read after a rebuild has deleted its image",
  { tags: ['slow'] },
  async () => {
    const { cluster, run, id } = builtApp();
    run(
      'docker create alice/app; sed -i s/first/second/ app/Dockerfile; docker build -t alice/app app',
    );
    const { body } = cluster.machine('node1').look!(
      jsonRequest('GET', `/images/${id}/get`),
      cluster.now,
    );
    const { root, layers } = modelOf(id, [], await contentsOfArchive(body));
    expect(layers).toHaveLength(2);
    expect(findNode(root, '/first')).toBeDefined();
    expect(run(`docker image inspect ${id}`)).toBe('[]');
  },
);

test('an image counts as pushed only after a push', () => {
  const { cluster, run, id } = builtApp();
  const digests = () => cluster.screen('node1').images?.find(({ Id }) => Id === id)?.RepoDigests;
  expect(digests()).toBeNull();
  run('docker login -u alice -p secret; docker push alice/app');
  expect(digests()).toEqual([`alice/app@${id}`]);
});
