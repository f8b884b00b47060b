/** The scene after each beat of the built-in demos. The gallery draws these instead of starting a cluster. */
import type { DemoBeat } from '../../src/api/index.ts';
import { playDemo } from '../../src/bin/labs/verify-demo.ts';
import type { InlineCluster } from '../../src/host/inline/index.ts';
import { DEMOS, demoNamed, type Demo } from '../../src/sim/loop/index.ts';
import { modelOf, type ClusterModel, type Scene } from '../../src/model/index.ts';
import { appMapOf, stillMap, type AppMap } from '../../src/model/app-map/index.ts';
import { DISK_LOOK, layersOf } from '../../src/model/scene/layers.ts';
import { isAboutLoad } from '../../src/model/scene/load.ts';
import { sceneOf, stillOf, withLoad } from '../../src/model/scene/scene.ts';
import { CallRecords } from '../../src/model/waterfall/index.ts';
import type { Files } from './generator.ts';

const appStill = ({ inFlight: _inFlight, timers: _timers, ...scene }: Scene, map: AppMap) => ({
  ...scene,
  app: stillMap(map),
});

/** Plays a demo, and returns how it went and its file of stills. */
export function playForStills(demo: Demo, onTick: (cluster: InlineCluster) => void = () => {}) {
  const stills: string[] = [];
  let model: ClusterModel | undefined;
  let app: AppMap | undefined;
  const onBeat = (cluster: InlineCluster, { text, from, to, leader }: DemoBeat) => {
    const seconds = Math.round((to - from) / 1e6);
    // As on the stage, the model remembers the managers that have lost power.
    const report = cluster.report({ withCalls: true });
    model = modelOf(report, model);
    const { highlight, view } = demo.beats[stills.length]!;
    const disk =
      view === 'layers'
        ? cluster.machine(DISK_LOOK.node).look!(DISK_LOOK.request, cluster.now)
        : undefined;
    const plain = { ...sceneOf(model, highlight, view), layers: layersOf(model, disk) };
    const scene = isAboutLoad(demo.beats) ? withLoad(plain, model) : plain;
    app = view === 'app' ? appMapOf(model, new CallRecords(report, model), app) : undefined;
    const still = app ? appStill(scene, app) : stillOf(scene, cluster.now);
    stills.push(JSON.stringify({ text, seconds, leader, scene: still }));
  };
  const played = playDemo(demo, {}, { onTick, onBeat });
  const files: Files = {
    [`src/ui/demos/gallery/stills/${demo.name}.json`]: `[\n${stills.join(',\n')}\n]\n`,
  };
  return { played, files };
}

/** The stills of the named demos, or of all demos. */
export function stillsFiles(names: readonly string[]): Files {
  const all = DEMOS.map(({ name }) => name);
  const files = {};
  for (const name of names.length > 0 ? names : all) {
    const demo = demoNamed(name);
    if (!demo) throw new Error(`"${name}" is not a demo. The demos are: ${all.join(', ')}`);
    const { played, files: own } = playForStills(demo);
    const [failure] = played.failures;
    if (failure) throw new Error(`The demo ${name} fails in line ${failure.line}: ${failure.text}`);
    Object.assign(files, own);
  }
  return files;
}
