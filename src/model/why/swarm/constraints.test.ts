/** Placement constraints that no node meets. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const constrained = (constraint: string) => [
  'docker swarm init --advertise-addr eth0',
  'docker node update --label-add rack=large node1',
  `docker service create -d --name web --constraint ${constraint} nginx:alpine; sleep 5`,
];

sampledWhyCases(2, [
  {
    name: 'a constraint without node.labels',
    run: constrained('rack==large'),
    rule: 'unknown constraint key',
    kinds: ['constraint-unmet', 'constraint-key-unknown'],
    cures: 'node.labels.rack==large',
  },
  {
    name: 'a label with another value',
    run: constrained('node.labels.rack==big'),
    rule: 'label has another value',
    kinds: ['constraint-unmet', 'label-differs'],
    says: 'rack=large',
    cures: 'rack=big',
  },
]);
