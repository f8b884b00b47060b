/**
 * The names by which a lab refers to the page's views, controls and drawn objects.
 * Untranslated: its strings are lab syntax.
 */

export const VIEW_NAMES: readonly string[] = [
  'Overview',
  'App',
  'Services',
  'Request',
  'Compose',
  'Raft',
  'Gossip',
  'Processes',
  'Layers',
  'Build',
  'Sharing',
  'Container runtimes',
  'Swarm, Kubernetes and Mesos',
  'LinuxKit',
  'Election experiment',
  'Gossip experiments',
];

/** Names from earlier releases, which labs may still use. */
export const FORMER_VIEW_NAMES: readonly string[] = [
  'Topology',
  'Containers',
  'Beyond',
  'Runtimes',
  'Control loops',
];

/**
 * The controls that a lab can offer: `clock` (pause, step and speed), `rewind`, `faults` (the **Cut links**
 * button) and `nodes` (adding a node).
 */
export const CONTROL_NAMES: readonly string[] = ['clock', 'rewind', 'faults', 'nodes'];

/** The kinds of object that the views draw. Each has a `data-object="KIND:NAME"` attribute. */
export const OBJECT_KINDS: readonly string[] = [
  'node',
  'container',
  'image',
  'registry',
  'port',
  'network',
  'volume',
  'bind',
  'secret',
  'config',
  'project',
  'stack',
  'service',
  'task',
  'link',
  'layer',
  'file',
  'step',
  'process',
  'namespace',
  'cgroup',
  'partition',
  'wall',
  'entry',
  'rack',
  'load',
];
