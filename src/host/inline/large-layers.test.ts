/** Layer digests computed by the host must match those of the archives that `docker save` writes. */
import { expect, test } from 'vitest';
import { RELEASES, versionNamed } from '../../api/versions/index.ts';
import { sample } from '../../testing/sample.ts';
import { InlineCluster } from './inline-cluster.ts';

const DOCKERFILE = [
  'FROM busybox:1.35',
  'COPY big /one',
  'RUN cat /one /one > /two',
  'RUN echo small > /three',
  'COPY big .wh.odd /four/',
].join('\n');

/**
 * Returns an image's layer digests as `docker inspect` reports them and as computed from `docker save`. Both
 * lists are sorted, because the archive's directory names are derived from the digests.
 */
function layersOf(cluster: InlineCluster, image: string): { promised: string[]; saved: string[] } {
  const lines = (command: string) =>
    cluster.exec('node1', command).stdout.trim().split('\n').toSorted();
  const promised = lines(
    `docker inspect -f '{{range .RootFS.Layers}}{{println .}}{{end}}' ${image} | grep .`,
  );
  cluster.exec('node1', `rm -rf s; mkdir s; docker save ${image} | tar xC s`);
  const layers = "jq -r '.[0].Layers[]' manifest.json";
  // The containerd image store saves layers compressed.
  const hashes = `for f in $(${layers}); do (gunzip -c <$f 2>/dev/null || cat $f) | sha256sum; done`;
  const saved = lines(`cd s && ${hashes} | sed 's/^/sha256:/; s/ .*//'`);
  return { promised, saved };
}

test.each(sample(RELEASES, 3))(
  'large layers have the digests of their archives, with %s',
  (engine) => {
    const engineVersion = versionNamed(engine)!;
    const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'stand-in', engineVersion });
    cluster.runFor(1_000_000);
    const big = Uint8Array.from({ length: 1_200_000 }, (_, i) => (i * i) % 251);
    cluster.writeFile('node1', '/root/e/big', big, 0o644);
    cluster.writeFile('node1', '/root/e/.wh.odd', 'x', 0o644);
    cluster.writeFile('node1', '/root/e/Dockerfile', `${DOCKERFILE}\n`, 0o644);
    const build = (tag: string) =>
      cluster.exec('node1', `DOCKER_BUILDKIT=0 docker build -t ${tag} e`);
    expect(build('classic').exitCode).toBe(0);
    cluster.exec('node1', 'docker run --name made classic sh -c "cat /one > /five"');
    cluster.exec('node1', 'docker commit made committed');
    expect(cluster.exec('node1', 'DOCKER_BUILDKIT=1 docker build -t kit e').exitCode).toBe(0);
    const counts = { classic: 5, committed: 6, kit: 5 };
    for (const [image, count] of Object.entries(counts)) {
      const { promised, saved } = layersOf(cluster, image);
      expect(promised).toHaveLength(count);
      expect(saved).toEqual(promised);
    }
  },
);
