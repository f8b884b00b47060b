/**
 * The wording of messages that only real engines provoke. The integration tests in tools/real import the
 * messages instead of quoting them, because those tests need root and rarely run.
 */
import { expect, it } from 'vitest';
import { tooManyNodes } from './cluster/cluster.ts';
import { ROOT_RISK } from './containers/driver.ts';
import { missingImage } from './containers/launchers.ts';

it('names the node quota', () => {
  expect(tooManyNodes(1)).toBe('a cluster can have at most 1 node');
  expect(tooManyNodes(5)).toBe('a cluster can have at most 5 nodes');
});

it('names each node that lacks the image once, with the command that copies it', () => {
  expect(missingImage('base', ['far2/Rejected', 'far2/Rejected', 'far3/Rejected'])).toBe(
    [
      'The image base is missing on these swarm nodes: far2, far3. To copy it, run:',
      '  docker save base | ssh far2 docker load',
      '  docker save base | ssh far3 docker load',
    ].join('\n'),
  );
});

it('warns that root on a node can take over its Docker host', () => {
  expect(ROOT_RISK).toMatch(/^Warning: anyone with root.*take over the Docker host/);
});
