import { expect, test } from 'vitest';
import { readDockerLine } from '../../docker/cli/index.ts';
import { apiErrorIn } from './api-errors.ts';

const ID = 'ab'.repeat(32);
const DAEMON = 'Error response from daemon:';

test.each([
  [
    'run --name web nginx',
    `docker: ${DAEMON} Conflict. The container name "/web" is already in use by container "${ID}".`,
    '409 container create web',
  ],
  [
    'rm web',
    `${DAEMON} You cannot remove a running container ${ID}. Stop the container before attempting removal or force remove`,
    '409 container remove web',
  ],
  [
    'rm old web',
    `${DAEMON} cannot remove container "web": container is running: stop the container before removing or force remove`,
    '409 container remove web',
  ],
  ['exec web ls /', `${DAEMON} Container ${ID} is not running`, '409 container exec web'],
  ['logs wbe', 'Error: No such container: wbe', '404 container logs wbe'],
  [
    'rmi nginx',
    `${DAEMON} conflict: unable to remove repository reference "nginx" (must force)`,
    '409 image remove nginx',
  ],
  ['volume rm data', `${DAEMON} remove data: volume is in use - [${ID}]`, '409 volume remove data'],
  [
    'run ngnix ls',
    `docker: ${DAEMON} pull access denied for ngnix, repository does not exist`,
    '404 image pull ngnix',
  ],
  [
    'run -p 80:80 nginx',
    `docker: ${DAEMON} driver failed programming external connectivity on endpoint a`,
    '500 container start nginx',
  ],
  [
    'node ls',
    `${DAEMON} This node is not a swarm manager. Worker nodes can't be used`,
    '503 swarm ls ',
  ],
  [
    'service scale web=5',
    `web: ${DAEMON} rpc error: code = DeadlineExceeded desc = context deadline exceeded`,
    '500 swarm scale web=5',
  ],
  ['logs web', 'my app says: No such container: db', undefined],
  ['-H tcp://node2 logs web', 'Error: No such container: web', undefined],
])('docker %s', (words, printed, expected) => {
  const found = apiErrorIn(printed, readDockerLine(words.split(' '))!);
  const text =
    found?.kind === 'api-error'
      ? [found.status, found.object, found.action, found.name]
      : undefined;
  expect(text?.join(' ')).toBe(expected);
});
