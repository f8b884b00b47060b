import { expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { modelOf } from '../../../model/index.ts';
import { faultText } from '../words/fault-words.ts';
import { faultyLinks, markedFaults } from './link-faults.ts';

/** The lines and marks of a board that has all but the last of four nodes. */
function boardAfter(line: string) {
  const cluster = new InlineCluster({ nodes: 4 });
  cluster.chaos(line);
  const { network, faults } = modelOf(cluster.report());
  const sides = network.partitions.map((names) => ({ names: names.filter((n) => n !== 'node4') }));
  return [
    ...faultyLinks(network, faults, sides).map(({ from, to, state }) => `${from} ${to} ${state}`),
    ...markedFaults(faults, sides).map(({ fault }) => faultText(fault)),
  ];
}

test.each([
  ['loss node1 node3 50', ['node1 node3 troubled', '50% loss']],
  ['delay node2 to node1 200ms', ['node1 node2 troubled', '200ms delay']],
  ['delay node3 1s', ['node1 node3 troubled', 'node2 node3 troubled', '1s delay']],
  ['cut node1 to node2', ['node2 node1 one-way', 'cut one way']],
  ['cut node1 node2', ['node1 node2 cut', 'cut']],
  ['duplicate all 10%', ['10% duplicated']],
  ['loss node1 node4 50', []],
  ['partition node1', []],
])('a board shows `chaos %s` as %j', (line, shown) => expect(boardAfter(line)).toEqual(shown));
