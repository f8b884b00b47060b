/** Names that open a view or a part of one: bold words in labs, and a lab's `view` setting. */
import { inContext } from '../../i18n/index.ts';
import { setView } from '../state/page-store.ts';
import { setPart, type BeyondPart } from './navigation/beyond-store.ts';
import { showSubject } from './layers/layers-store.ts';
import { MORE_VIEWS, VIEWS, type ViewName } from './navigation/table.ts';

interface ViewLink {
  readonly view: ViewName;
  readonly open: () => void;
  /** What the page calls it in the active language. */
  readonly title: () => string;
}

function link(view: ViewName, showPart?: () => void, title = () => VIEWS[view].title): ViewLink {
  const open = () => {
    setView(view);
    showPart?.();
  };
  return { view, open, title };
}

const more = (part: BeyondPart) =>
  link(
    'beyond',
    () => setPart(part),
    () => new Map(MORE_VIEWS).get(part)!,
  );

/** The names are English in every language, and include those of earlier releases. */
export const VIEW_LINKS: ReadonlyMap<string, ViewLink> = new Map(
  Object.entries({
    Overview: link('topology'),
    Topology: link('topology'),
    App: link('app'),
    Raft: link('raft'),
    Gossip: link('gossip'),
    Services: link('services'),
    Request: link('request'),
    Layers: link('layers', () => showSubject('layers')),
    Build: link(
      'layers',
      () => showSubject('build'),
      () => inContext('noun')`Build`,
    ),
    Sharing: link(
      'layers',
      () => showSubject('sharing'),
      () => inContext('of layers')`Sharing`,
    ),
    Processes: link('containers'),
    Containers: link('containers'),
    Compose: link('compose'),
    Beyond: link('beyond'),
    'Container runtimes': more('runtimes'),
    'Swarm, Kubernetes and Mesos': more('loops'),
    LinuxKit: more('linuxkit'),
    'Election experiment': more('elections'),
    'Gossip experiments': more('rumors'),
    Runtimes: more('runtimes'),
    'Control loops': more('loops'),
  }),
);

/** Opens the view with this name, in any case. Does nothing if there is none. */
export function openView(name: string): void {
  const wanted = name.toLowerCase();
  [...VIEW_LINKS].find(([known]) => known.toLowerCase() === wanted)?.[1].open();
}
