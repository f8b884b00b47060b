/** What the learner has built, as the rows of a diagram. */
import type { PictureBox } from '../../../labs/index.ts';
import {
  activeRole,
  type ClusterModel,
  type ContainerFacts,
  type NodeFacts,
} from '../../../model/index.ts';

const MAX_ROWS = 3;
const MAX_TASKS = 6;
const NODES_PER_ROW = 3;

const runningOn = ({ engine }: NodeFacts) =>
  (engine?.containers ?? []).filter(({ state }) => state === 'running').toReversed();

function containerRow({ name, ports, record }: ContainerFacts): PictureBox[] {
  const published = [...new Set(ports.flatMap(({ PublicPort }) => PublicPort ?? []))];
  const mounts = record.Mounts.map(({ Name, Source }) => Name || Source);
  const networks = Object.keys(record.NetworkSettings.Networks);
  // Docker made the anonymous volumes and the default networks, and not the learner.
  const holds = [...mounts, ...networks].filter(
    (each) => !/[\da-f]{64}|^bridge$|_default$/.test(each),
  );
  const box = { name, note: record.Image.replace(/@?sha256:.*/, ''), holds };
  if (published.length === 0) return [box];
  return [
    { name: published.map((port) => `:${port}`).join(' '), note: '', holds: [] },
    { ...box, arrow: '' },
  ];
}

/** A lab that leaves nothing running has usually built images. */
function hostRows(node: NodeFacts): PictureBox[][] {
  if (runningOn(node).length > 0) return runningOn(node).map(containerRow);
  const holds = node.engine?.images.flatMap(({ RepoTags }) => RepoTags?.[0] ?? []) ?? [];
  const tagged = holds.filter((tag) => !tag.startsWith('<')).slice(0, MAX_TASKS);
  return tagged.length > 0 ? [[{ name: node.name, note: '', holds: tagged }]] : [];
}

function nodeBox(node: NodeFacts): PictureBox {
  const names = runningOn(node).map(({ name, taskId }) => (taskId ? name.split('.')[0]! : name));
  const more = names.splice(MAX_TASKS).length;
  const note = node.power === 'on' ? (activeRole(node) ?? '') : 'gone';
  return { name: node.name, note, holds: more > 0 ? [...names, `+${more}`] : names };
}

/**
 * One host's containers with their ports, mounts and networks, or a cluster's nodes. Empty if they don't fit a
 * small picture.
 */
export function builtRows({ nodes }: ClusterModel): PictureBox[][] {
  if (nodes.length === 1) return hostRows(nodes[0]!).slice(-MAX_ROWS);
  if (nodes.length > MAX_ROWS * NODES_PER_ROW) return [];
  return Array.from({ length: Math.ceil(nodes.length / NODES_PER_ROW) }, (_, row) =>
    nodes.slice(row * NODES_PER_ROW, (row + 1) * NODES_PER_ROW).map(nodeBox),
  );
}
