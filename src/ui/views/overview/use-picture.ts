/** The laid-out scene as React Flow's nodes. */
import { useLanguage } from '../../kit/language.ts';
import { useViewportStore } from '@xyflow/react';
import { useMemo, useState } from 'react';
import { taskSettings, type Setting } from '../../../model/host/settings.ts';
import { useModel } from '../../state/cluster-store.ts';
import { useRoom, useScreen } from '../../state/screen-store.ts';
import { useFaults } from '../faults/use-faults.ts';
import { useTimers } from '../parts/use-timers.ts';
import { useShowsLoad } from '../load/use-load.ts';
import { useFocus } from '../settings/use-focus.ts';
import { withNodeGoals } from './goals.ts';
import { interiorOf, planFor, type Plan } from './interior.ts';
import { arrange, type Contents, type Rect, type Size } from './layout.ts';
import type { NodeModel, SceneModel } from '../swarm/model.ts';
import type { BoxNode } from './NodeBox.tsx';
import { contentsOf, hasPorts, placesOf } from './picture.ts';
import { boxHeight } from './room.ts';
import { settingLinesOf } from './tile-shape.ts';
import { outerFaults, withTroubles } from './troubles.ts';
import { useVolumes } from './use-volumes.ts';

/** The nodes are laid out again whenever the zoom has grown by this factor. */
const ZOOM_STEP = 1.25;
/** Nodes of larger clusters have no room for the count of their volumes. */
const FEW_NODES = 5;

/** Nodes whose tasks have no settings in focus keep their identity. */
function useTaskSettings(scene: SceneModel): SceneModel {
  const focus = useFocus();
  // As text, the settings compare by value.
  const text = useModel((model) => JSON.stringify(taskSettings(model, focus)));
  return useMemo(() => {
    if (text === '{}') return scene;
    const settings = JSON.parse(text) as Record<string, Setting[]>;
    const nodes = scene.nodes.map((node) =>
      node.tiles.some(({ id }) => id in settings)
        ? { ...node, tiles: node.tiles.map((tile) => ({ ...tile, settings: settings[tile.id] })) }
        : node,
    );
    return { ...scene, nodes };
  }, [scene, text]);
}

function useLoad(scene: SceneModel): SceneModel {
  const showsLoad = useShowsLoad();
  return useMemo(() => {
    if (!showsLoad) return scene;
    const nodes = scene.nodes.map((node) =>
      node.tiles.some(showsLoad) ? { ...node, hasLoad: true } : node,
    );
    return { ...scene, nodes };
  }, [scene, showsLoad]);
}

function useRoles(scene: SceneModel): SceneModel {
  const hidesRoles = useScreen((s) => s.hidesRoles);
  return useMemo(() => {
    if (!hidesRoles) return scene;
    const nodes = scene.nodes.map((node): NodeModel =>
      node.rank === 'alone' ? node : { ...node, rank: 'worker', role: '' },
    );
    return { ...scene, nodes };
  }, [scene, hidesRoles]);
}

/** The plan that all nodes share. It holds still while a service is updated. */
function usePlan(scene: SceneModel & { readonly language: string }, size: Size): Plan {
  const [last] = useState(() => new Map<string, Plan>());
  return useMemo(() => {
    const { nodes, services, language } = scene;
    const settings = settingLinesOf(nodes.flatMap(({ tiles }) => tiles));
    const key = JSON.stringify([size.width, language, hasPorts(scene), settings]);
    const isUpdating = services.some(
      ({ update }) => update === 'updating' || update === 'rollback_started',
    );
    const plan = planFor(nodes, size, hasPorts(scene), isUpdating ? last.get(key) : undefined);
    last.clear();
    last.set(key, plan);
    return plan;
  }, [scene, size, last]);
}

export function usePicture(plain: SceneModel, area: Rect, clients: Rect) {
  const faults = useFaults();
  const timers = useTimers();
  const outer = useMemo(() => outerFaults(plain, faults), [plain, faults]);
  const actual = useRoles(useLoad(useTaskSettings(plain)));
  const goals = useScreen((s) => s.goals);
  const language = useLanguage();
  // The layout measures text, so another language makes another scene.
  const scene = useMemo(
    () => ({ ...withTroubles(withNodeGoals(actual, goals), faults, timers), language }),
    [actual, goals, faults, timers, language],
  );
  const network = useModel((model) => model.network);
  const hasTraffic = useModel(({ requests }) => (requests?.report.rate ?? 0) > 0);
  const canvasHeight = useViewportStore((s) => s.height);
  const room = useRoom();
  const tiles = Math.max(room?.tiles ?? 0, ...scene.nodes.map((node) => node.tiles.length));
  // As text, the inputs compare by value.
  const inputs = JSON.stringify([
    {
      ...contentsOf(scene, outer.links.length > 0, hasTraffic, { ...area, height: canvasHeight }),
      boxHeight: room && boxHeight({ ...room, tiles }),
    },
    area,
  ]);
  const grid = useMemo(() => arrange(...(JSON.parse(inputs) as [Contents, Rect])), [inputs]);
  const scale = useViewportStore(
    (s) => ZOOM_STEP ** Math.floor(Math.log(s.transform[2]) / Math.log(ZOOM_STEP) + 1e-6),
  );
  const powered = scene.nodes.length > FEW_NODES ? [] : scene.nodes.filter(({ isOff }) => !isOff);
  const volumes = useVolumes(powered.map(({ name }) => name).join());
  // React Flow renders a node again only if its object is a new one.
  const [cache] = useState(() => new WeakMap<NodeModel, [key: string, BoxNode]>());
  const { width: w = 0, height: h = 0 } = grid.boxes[0] ?? {};
  const size = useMemo(() => ({ width: w * scale, height: h * scale }), [w, h, scale]);
  const plan = usePlan(scene, size);
  return useMemo(() => {
    const nodes = scene.nodes.map((node, i) => {
      const box = grid.boxes[i]!;
      const key = JSON.stringify([scene.language, box, scale, plan, volumes?.[node.name]]);
      if (cache.get(node)?.[0] !== key) {
        const data = { node, scale, interior: interiorOf(node, size, plan, volumes?.[node.name]) };
        const { width, height } = box;
        const own = { id: node.name, position: box, width, height, focusable: false, data };
        cache.set(node, [key, { ...own, type: 'box' }]);
      }
      return cache.get(node)![1];
    });
    const places = placesOf(
      scene,
      network,
      { grid, clients },
      nodes.map(({ data }) => data.interior),
      scale,
    );
    // An element that moves in the document would jump to its island instead of gliding there.
    return {
      nodes: nodes.toSorted((a, b) => a.id.length - b.id.length || (a.id < b.id ? -1 : 1)),
      places,
      outer,
    };
  }, [scene, network, outer, grid, clients, size, plan, scale, volumes, cache]);
}
