/** Refusals about overlay networks and the ingress network. */
import {
  create,
  post,
  refusalCases,
  small,
  SPEC,
  stack,
  three,
} from '../../../testing/why-refusals.ts';
import { NETWORK_EXPLANATIONS } from './networks.ts';

const NO_INGRESS = 'echo y | docker network rm ingress; sleep 3';
const ATTACHED = [
  'docker network create -d overlay --attachable open',
  'node2: docker run -d --name app --network open alpine sleep 999',
];
const external = (name: string) =>
  stack(`networks: [${name}]`, `networks:\\n  ${name}: { external: true }\\n`);

refusalCases(NETWORK_EXPLANATIONS, [
  [
    'network-exists',
    small,
    'docker network create -d overlay net',
    'network-exists',
    ['network name taken'],
  ],
  [
    'network-exists',
    small,
    ['docker network create s_default', stack('')],
    'network-name-local',
    ['network outside the stack'],
    { fix: 'network rm' },
  ],
  [
    'network-exists',
    small,
    ['docker network create -d overlay s_default', stack('')],
    'network-not-of-stack',
    ['network outside the stack'],
  ],
  [
    'network-has-service',
    small,
    'docker network rm net',
    'network-has-services',
    ['network used by services'],
    { fix: '--network-rm net web' },
  ],
  [
    'network-has-task',
    small,
    [...ATTACHED, 'docker network rm open'],
    'network-has-containers',
    ['containers on the overlay'],
    { fix: 'disconnect open app' },
  ],
  [
    'network-local',
    small,
    [
      'docker network create local',
      post('/services/create', `{${SPEC.slice(0, -1)},"Networks":[{"Target":"local"}]}}`),
    ],
    'network-local-scope',
    ['service on a local network'],
  ],
  [
    'not-attachable',
    small,
    ['docker run -d --name app alpine sleep 999', 'docker network connect net app'],
    'network-not-attachable',
    [],
  ],
  [
    'external-missing',
    small,
    external('proxy'),
    'network-missing-external',
    ['external network missing'],
    { fix: 'create -d overlay proxy' },
  ],
  [
    'external-missing',
    small,
    ['docker network create -d overlay shop_proxy', external('proxy')],
    'name-has-prefix',
    ['external network missing', 'network of another stack'],
  ],
  [
    'external-local',
    small,
    ['docker network create proxy', external('proxy')],
    'network-local-scope',
    ['external network is local'],
    { fix: 'overlay --attachable proxy' },
  ],
  [
    'ingress-exists',
    small,
    'docker network create -d overlay --ingress second',
    'ingress-exists',
    ['second ingress network'],
  ],
  [
    'ingress-needed',
    small,
    'echo y | docker network rm ingress',
    'ingress-needed',
    ['ingress network in use'],
  ],
  [
    'ingress-missing',
    three,
    [NO_INGRESS, create('-p 80:80')],
    'ingress-missing',
    ['published port without ingress'],
    { fix: '--ingress' },
  ],
  [
    'ingress-missing',
    three,
    [NO_INGRESS, `node2: ${stack('ports: ["80:80"]')}`],
    'ingress-missing',
    ['published port without ingress'],
    { fix: '--ingress' },
  ],
  [
    'ingress-attached',
    small,
    create('--network ingress'),
    'ingress-attached',
    ['service attached to ingress'],
  ],
  [
    'network-has-task',
    small,
    [...ATTACHED, 'chaos crash node2; sleep 2', 'docker network rm open'],
    'network-has-task',
    ['network used by a task'],
  ],
]);
