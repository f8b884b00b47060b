/** The goals of a lab's step that belong to one node: dashed tiles and badges inside its box. */
import { namedText, roleWord, stateWord } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import type { GoalObject } from '../../../labs/index.ts';
import type { NodeModel, SceneModel } from '../swarm/model.ts';
import type { Tile } from '../swarm/tiles.ts';

/** More dashed tiles than this would crowd out the real ones. */
const MAX_TILES = 6;

export function withNodeGoals(scene: SceneModel, goals: readonly GoalObject[]): SceneModel {
  if (!goals.some((goal) => 'node' in goal)) return scene;
  const nodes = scene.nodes.map((node) => {
    const own = goals
      .filter((goal) => 'node' in goal && goal.node === node.name)
      // The contents of a node without power are unknown.
      .filter(({ kind }) => !node.isOff || kind === 'state');
    if (own.length === 0) return node;
    const tiles = new Map(
      own.flatMap((goal) => tilesOf(goal, node)).map((tile) => [tile.id, tile]),
    );
    return {
      ...node,
      tiles: [...node.tiles, ...[...tiles.values()].slice(0, MAX_TILES)],
      goals: [...new Set(own.flatMap((goal) => badgeOf(goal, node) ?? []))],
    };
  });
  return { ...scene, nodes };
}

function stateText(state: string): string {
  const texts: Readonly<Record<string, string>> = {
    on: t`powered on`,
    off: t`powered off`,
    drained: t`drained`,
    active: t`active`,
  };
  return texts[state] ?? stateWord(state);
}

function badgeOf(goal: GoalObject, { ports, isOff }: NodeModel): string | undefined {
  const { kind, name } = goal;
  if (kind === 'role') return roleWord(name);
  if (kind === 'label') return name;
  if (kind === 'state') return name === (isOff ? 'off' : 'on') ? undefined : stateText(name);
  // untranslated: a product's name
  if (kind === 'engine') return `Docker ${name}`;
  if (kind === 'port') return ports.includes(Number(name)) ? undefined : t`port ${name}`;
  // An object that only has to be attached may exist already.
  const isStored = ['image', 'network', 'volume'].includes(kind) && !('user' in goal);
  return isStored ? namedText(kind, name) : undefined;
}

function tilesOf(goal: GoalObject, { tiles }: NodeModel): Tile[] {
  const { kind, name } = goal;
  if (kind !== 'container' && kind !== 'containers' && kind !== 'tasks') return [];
  const have = tiles.filter((tile) => {
    if (kind === 'container') return tile.name === name;
    if (tile.disc !== 'running' && tile.disc !== 'pending') return false;
    return kind === 'tasks' ? tile.name.startsWith(`${name}.`) : name === '' || tile.image === name;
  }).length;
  const length = Math.min(MAX_TILES, ('count' in goal ? goal.count : 1) - have);
  return Array.from({ length }, (_, i) => ({
    id: `goal ${name} ${have + i}`,
    kind: kind === 'tasks' ? 'task' : 'container',
    name,
    stem: name || t`container`,
    slot: '',
    image: '',
    disc: 'stopped',
    state: t`your goal`,
    mark: 'goal',
    isOld: false,
    error: '',
    // untranslated: an identifier
    service: `goal ${name}`,
    selection: undefined,
    why: undefined,
  }));
}
