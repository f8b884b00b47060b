/** Slots that stay empty after a task has ended. */
import { whyCases } from '../../../testing/why-cases.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const DEPLOY = 'docker stack deploy -d -c stack.yml shop; sleep 30';

whyCases([
  {
    name: 'a reboot under the restart condition on-failure',
    files: {
      'stack.yml':
        'services:\n  cache:\n    image: redis:7\n    deploy:\n      restart_policy: {condition: on-failure}\n',
    },
    run: [INIT, DEPLOY, 'node2: chaos stop node1; sleep 20; chaos start node1; sleep 60'],
    nodes: 2,
    ask: 'service:shop_cache',
    rule: 'restart condition bars it',
    kinds: ['task-ended', 'task-stopped-with-node', 'restart-on-failure'],
    cures: 'restart_policy: {condition: any}',
  },
]);
