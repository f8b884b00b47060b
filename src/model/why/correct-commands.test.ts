/** Correct commands that resemble beginners' mistakes. */
import { whyCases } from '../../testing/why-cases.ts';

const WEB = 'docker run -d --name web -p 80:80 nginx:alpine';
const INIT = 'docker swarm init --advertise-addr eth0';
const CREATE = 'docker service create -d --name web';
const SERVICE = `${INIT}; ${CREATE} -p 80:80 nginx:alpine; sleep 8`;

whyCases(
  [
    [WEB],
    [SERVICE],
    [INIT, `${CREATE} nginx:alpine`],
    [SERVICE, 'docker service scale web=0'],
    ['docker run -d memcached -p 11212 -m 64; sleep 2'],
  ].map((run) => ({
    name: `decoy: ${run.at(-1)}`,
    run,
    ask: 'last',
    kinds: [],
    verdict: 'no-failure',
  })),
);
