import { whyCases, type WhyCase } from '../../../testing/why-cases.ts';

const SOCKET = '/var/run/docker.sock:/var/run/docker.sock';
const RULE = 'traefik.http.routers.web.rule=Host(`shop.test`)';
const ROUTED = 'curl -m 5 -H "Host: shop.test" 127.0.0.1';
const DEPLOY = 'docker swarm init; docker stack deploy -d -c stack.yml shop; sleep 35';
const options = { engineVersion: '29.7.2' };

const containers = (tag: string, flags = '') =>
  `docker run -d -p 80:80 -v ${SOCKET} traefik:${tag} --providers.docker; docker run -d --name web -l '${RULE}' ${flags} traefik/whoami; sleep 3`;

const stack = (tag: string, provider: string, networks: string) => `services:
  proxy:
    image: traefik:${tag}
    command: [--providers.${provider}]
    ports: ["80:80"]
    volumes: ["${SOCKET}"]
  web:
    image: traefik/whoami
    networks: [${networks}]
    deploy:
      replicas: 4
      labels:
        - ${RULE}
        - traefik.http.services.web.loadbalancer.server.port=80
networks: {back: {}, zback: {}}
`;

const dropped = (name: string, flags: string, kind: WhyCase['kinds'][number], says: string) => ({
  name,
  run: [containers('v3', flags), ROUTED],
  rule: 'Traefik refused the route',
  kinds: ['no-router' as const, kind],
  says,
});

whyCases([
  {
    name: 'an old Traefik on Docker 29',
    options,
    run: [containers('v3.1'), ROUTED],
    rule: 'Traefik too old for the API',
    kinds: ['no-router', 'traefik-api-too-old'],
    cures: 'traefik:v3.7',
  },
  {
    name: 'an old Traefik in a swarm',
    options,
    files: { 'stack.yml': stack('v2.10', 'docker.swarmMode', 'default') },
    run: [DEPLOY, ROUTED],
    rule: 'Traefik too old for the API',
    kinds: ['no-router', 'traefik-api-too-old'],
    cures: 'image: traefik:v2.11',
  },
  dropped(
    'a misspelled label',
    '-l traefik.http.routers.web.entrypoint=http',
    'traefik-bad-label',
    'node: entrypoint',
  ),
  dropped(
    'an undefined middleware',
    '-l traefik.http.routers.web.middlewares=auth',
    'traefik-no-middleware',
    '`auth`',
  ),
  dropped(
    'two names in Host',
    "-l 'traefik.http.routers.web.rule=Host(`shop.test`,`b`)'",
    'traefik-bad-rule',
    'got 2',
  ),
  dropped('a failing health check', '--health-cmd false', 'traefik-unhealthy', '`web`'),
  ...['5', '40'].map((seconds) => ({
    name: `networks that Traefik isn't attached to, and a client that waits ${seconds} s`,
    files: { 'stack.yml': stack('v3', 'swarm', 'default, back, zback') },
    run: [
      DEPLOY,
      `for i in 1 2 3 4; do curl -f -m ${seconds} -H "Host: shop.test" 127.0.0.1 || break; done`,
    ],
    rule: 'Traefik chose another network',
    kinds: ['route-ambiguous' as const],
    says: 'traefik.swarm.network=shop_default',
  })),
]);
