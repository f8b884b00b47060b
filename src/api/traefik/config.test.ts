/** The errors are those that Traefik 2.11.2 and 3.7.1 log for the same labels. */
import { expect, test } from 'vitest';
import { traefikConfig } from './config.ts';
import type { TraefikSetup } from './workload.ts';

const SETUP: TraefikSetup = {
  version: '3.7.1',
  isSwarm: true,
  exposedByDefault: true,
  networks: ['front'],
  entryPoints: ['web'],
  otherProviders: [],
};
const PORT = 'http.services.a.loadbalancer.server.port=80';

/** `labels` are separated by spaces, and lack `traefik.`. */
const workload = (name: string, labels: string, networks = ['front']) => ({
  name,
  networks,
  labels: Object.fromEntries(labels.split(' ').map((label) => `traefik.${label}`.split(/=(.*)/))),
});
const configOf = (labels: string, setup?: Partial<TraefikSetup>, networks?: string[]) =>
  traefikConfig([workload('app', `http.routers.a.rule=Host(\`a\`) ${labels}`, networks)], {
    ...SETUP,
    ...setup,
  });

test.each([
  ['http.routers.a.entrypoint=web', 'field not found, node: entrypoint'],
  ['http.router.a.rule=x', 'field not found, node: router'],
  ['http.routers.a.b.rule=x', 'field not found, node: b'],
  ['http.services.a.loadbalancer.servers.port=80', 'field not found, node: servers'],
  ['http.middlewares.m.stripprefix.prefix=/a', 'field not found, node: prefix'],
  [
    'http.middlewares.m.stripprefix=/a',
    'stripprefix cannot be a standalone element (type *dynamic.StripPrefix)',
  ],
  ['http.routers.a.rule.host=a', 'invalid node rule: string'],
  ['http.routers.a.priority=high', 'strconv.ParseInt: parsing "high": invalid syntax'],
  ['enable=yes', 'decoding Swarm labels: strconv.ParseBool: parsing "yes": invalid syntax'],
  ['docker.networks=front', 'decoding Swarm labels: field not found, node: networks'],
  ['docker.network=front swarm.network=front', 'both Docker and Swarm labels are defined'],
  [
    'http.services.b.loadbalancer.server.port=81',
    'Router a cannot be linked automatically with multiple Services: ["a" "b"]',
  ],
  ['http.routers.a.entrypoints=nope', "EntryPoint doesn't exist"],
  ['http.routers.a.service=A', 'the service "A@swarm" does not exist'],
  ['http.routers.a.middlewares=auth', 'middleware "auth@swarm" does not exist'],
  ['http.routers.a.middlewares=auth@file', 'middleware "auth@file" does not exist'],
  [
    'http.routers.a.middlewares=m@docker http.middlewares.m.retry.attempts=2',
    'middleware "m@docker" does not exist',
  ],
  [
    'http.routers.a.middlewares=m http.middlewares.m.chain.middlewares=m,gone',
    'middleware "gone@swarm" does not exist',
  ],
  [
    'http.routers.a.middlewares=m http.middlewares.m.retry.attempts=2 http.middlewares.m.compress=true',
    'multi-types middleware',
  ],
])('%s drops the router', (labels, error) => {
  const { routers, problems } = configOf(`${PORT} ${labels}`);
  expect(routers).toEqual([]);
  expect(problems.map((problem) => problem.error)).toEqual([expect.stringContaining(error)]);
});

test.each<[string, Partial<TraefikSetup>?]>([
  ['enable=True port=80 frontend.rule=Host:a'],
  [
    'http.routers.a.entryPoints=nope,web http.routers.a.tls=true http.routers.a.tls.domains[0].main=a',
  ],
  [
    'http.services.a.loadbalancer.sticky.cookie=true http.middlewares.m.headers.customrequestheaders.X-A=b',
  ],
  ['http.routers.a.service=api@internal'],
  ['http.routers.a.rule=Host(`a`,`b`) http.routers.a.rulesyntax=v2'],
  ['http.routers.a.middlewares=auth@file', { otherProviders: ['file'] }],
  ['docker.network=front swarm.network=front', { version: '3.2.1' }],
  ['http.routers.a.middlewares=m@docker http.middlewares.m.retry.attempts=2', { version: '2.11' }],
])('%s keeps the router', (labels, setup) => {
  expect(configOf(`${PORT} ${labels}`, setup)).toMatchObject({
    routers: [{ name: 'a' }],
    problems: [],
  });
});

test('a service without a port has no router', () => {
  expect(configOf('enable=true')).toMatchObject({ routers: [], problems: [{ kind: 'no-port' }] });
});

test('two workloads may share a router only if they define it alike', () => {
  const routersWith = (host: string) =>
    traefikConfig(
      ['a', host].map((each, i) =>
        workload(`app${i}`, `${PORT} http.routers.r.rule=Host(\`${each}\`)`),
      ),
      SETUP,
    ).routers;
  expect(routersWith('a')).toHaveLength(1);
  expect(routersWith('b')).toEqual([]);
});

test.each([
  ['enable=true', ['back']],
  ['swarm.network=misspelled', ['back']],
  ['swarm.network=front', []],
])('with two networks and %s, the unreachable ones are %j', (label, wanted) => {
  const { problems } = configOf(`${PORT} ${label}`, {}, ['back', 'front']);
  expect(problems.map(({ subject }) => subject)).toEqual(wanted);
});
