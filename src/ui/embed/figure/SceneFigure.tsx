/** The stage's picture of nodes and tasks, in a figure. */
import { useMemo } from 'react';
import { sceneOf, withLoad } from '../../../model/scene/scene.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { LiveScene } from '../../views/diagram/LiveScene.tsx';
import type { ViewProps } from './Picture.tsx';

export function SceneFigure({ details, isNarrow }: ViewProps) {
  const model = useCluster((s) => s.model);
  const hasLoad = details.includes('load');
  const scene = useMemo(() => {
    const plain = sceneOf(model);
    return hasLoad ? withLoad(plain, model) : plain;
  }, [model, hasLoad]);
  return <LiveScene scene={scene} view="overview" isNarrow={isNarrow} />;
}
