import { expect, test, vi } from 'vitest';
import { FORMER_VIEW_NAMES, VIEW_NAMES } from '../../labs/index.ts';
import { useBeyond } from './navigation/beyond-store.ts';
import { VIEW_LINKS, openView } from './links.ts';
import { viewNamed } from '../state/view-names.ts';
import { viewList } from './navigation/table.ts';

const page = vi.hoisted(() => ({ view: '' }));
vi.mock('../state/page-store.ts', () => ({ setView: (view: string) => (page.view = view) }));

const RELEASED = 'topology raft gossip services request layers containers compose beyond'.split(
  ' ',
);

test('released view= values and number keys open the same views, and the new names work too', () => {
  expect(RELEASED.map(viewNamed)).toEqual(RELEASED);
  expect(viewList.map(([key]) => key)).toEqual([...RELEASED, 'app']);
  expect(['overview', 'processes'].map(viewNamed)).toEqual(['topology', 'containers']);
  expect(['terminal', 'constructor', ''].filter(viewNamed)).toEqual([]);
});

test('labs can name exactly the views that the page has', () => {
  expect([...VIEW_LINKS.keys()].toSorted()).toEqual(
    [...VIEW_NAMES, ...FORMER_VIEW_NAMES].toSorted(),
  );
});

test.each([
  ...RELEASED.map((key) => [key[0]!.toUpperCase() + key.slice(1), key, undefined]),
  ['Overview', 'topology', undefined],
  ['Processes', 'containers', undefined],
  ['Build', 'layers', undefined],
  ['Sharing', 'layers', undefined],
  ['Runtimes', 'beyond', 'runtimes'],
  ['Container runtimes', 'beyond', 'runtimes'],
  ['Control loops', 'beyond', 'loops'],
  ['Swarm, Kubernetes and Mesos', 'beyond', 'loops'],
  ['LinuxKit', 'beyond', 'linuxkit'],
])('in a lab, "%s" opens %s, in bold and as the view setting', (name, view, part) => {
  for (const open of [VIEW_LINKS.get(name!)!.open, () => openView(name!.toLowerCase())]) {
    page.view = '';
    useBeyond.setState({ part: part === 'loops' ? 'runtimes' : 'loops' });
    open();
    expect(page.view).toBe(view);
    if (part) expect(useBeyond.getState().part).toBe(part);
  }
});
