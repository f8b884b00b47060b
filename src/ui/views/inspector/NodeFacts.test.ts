import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import { InlineCluster } from '../../../host/inline';
import { SECOND_US } from '../../../lib/base';
import { modelOf } from '../../../model';
import { useCluster } from '../../state/cluster-store';
import { NodeFacts } from './NodeFacts';

vi.mock('../../state/cluster', () => ({ host: () => ({ can: {} }) }));
vi.mock('../../state/page-store', () => ({}));
vi.mock('../menu/object-actions', () => ({ actionsOn: () => [] }));
vi.mock('../why/WhyButton', () => ({ WhyButton: () => null }));
vi.mock('./PortLinks', () => ({ PortLinks: () => null }));

test("the inspector doesn't claim that a node without power has no images or containers", () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  const inspect = () => {
    cluster.runFor(SECOND_US);
    // Static rendering reads a store's initial state.
    Object.assign(useCluster.getInitialState(), { model: modelOf(cluster.report()) });
    return renderToStaticMarkup(createElement(NodeFacts, { name: 'node1' }));
  };
  expect(inspect()).toMatch(/Images.*docker run/);
  cluster.chaos('crash node1');
  const text = inspect();
  expect(text).toContain('This node is powered off');
  expect(text).not.toMatch(/Images|Containers|docker run/);
});
