/**
 * `"features": {"containerd-snapshotter": true}`: images are identified by their manifests, and each store
 * has its own images.
 */
import { expect, it } from 'vitest';
import { Driver } from './driver.ts';

const ID = "docker images --no-trunc --format '{{.ID}}' alpine";

it("keeps containerd's images separate from the others", () => {
  const driver = new Driver(1, 1, '28.5.2');
  const said = (command: string) => driver.exec('node1', command).stdout.trim();
  said('docker pull -q alpine:3.18');
  const config = said(ID);

  driver.useSnapshotter();
  expect(said("docker info -f '{{.Driver}} {{.Images}}'")).toBe('overlayfs 0');
  said('docker pull -q alpine:3.18');
  const manifest = said(ID);
  expect(manifest).toMatch(/^sha256:/);
  expect(manifest).not.toBe(config);
  expect(said("docker inspect -f '{{index .RepoDigests 0}}' alpine:3.18")).toBe(
    `alpine@${manifest}`,
  );
  expect(driver.exec('node1', 'docker run --rm alpine:3.18 echo hi')).toMatchObject({
    stdout: 'hi\n',
  });

  said('rm /etc/docker/daemon.json; systemctl restart docker');
  expect(said(ID)).toBe(config);
});
