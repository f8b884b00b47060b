/** The objects and requests of a host, kept up to date and marked with what the last command changed. */
import { useLanguage } from '../../kit/language.ts';
import { useCallback, useMemo } from 'react';
import {
  nodeNamed,
  type ClusterModel,
  type EngineFacts,
  type NodeFacts,
  type SwarmRecords,
} from '../../../model/index.ts';
import {
  NO_DETAILS,
  NO_SETTINGS,
  commandRequest,
  containersInFocus,
  contentsOf,
  failedConnections,
  hasFailed,
  isAlive,
  isRemoved,
  readDetails,
  readSettings,
  requestOf,
  withChanges,
  withSettings,
  type Details,
  type HostModel,
  type HostReader,
} from '../../../model/host/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { currentMode } from '../../state/cluster.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { lastChange, modelBefore, useCommands } from '../../state/command-store.ts';
import { readJson, readText } from '../../state/look.ts';
import { useIsPlain, useScreen } from '../../state/screen-store.ts';
import { useReading } from '../../state/use-reading.ts';
import { useShownProject } from '../compose/chosen.ts';
import { useShowsLoad } from '../load/use-load.ts';
import { useChosenRequest } from '../request/chosen.ts';
import { flowsOf } from '../request/flows.ts';
import { useFocus } from '../settings/use-focus.ts';
import { withGoals } from './goals.ts';
import type { Scene } from './layout.ts';
import { withOneOffPlaced } from './one-off.ts';
import { plainModel } from './plain.ts';

/** The engine's events since the cluster's clock showed `since`, as JSON lines. */
async function readEvents(node: string, since: number): Promise<string | undefined> {
  if (currentMode() === 'simulated') return readText(node, `/xray/events?since=${since}`);
  // A real engine keeps the stream open until `until`, so that must be a time on its own clock.
  const info = await readJson<{ SystemTime?: string }>(node, '/v1.41/info');
  const until = Date.parse(info?.SystemTime ?? '') / 1000;
  if (Number.isNaN(until)) return undefined;
  const { clock, clockAt } = useCluster.getState();
  const ago = Math.max(0, clock.now - since) / 1e6 + (performance.now() - clockAt) / 1000;
  return readText(
    node,
    `/v1.41/events?since=${(until - ago).toFixed(3)}&until=${until.toFixed(3)}`,
  );
}

/** A failed request leaves only its own part unknown. */
const readerOf = (node: string): HostReader => ({
  // A real node doesn't report a file's owner, and would send the file itself.
  json: async <T>(path: string) =>
    path.startsWith('/xray/files') && currentMode() !== 'simulated'
      ? undefined
      : readJson<T>(node, path).catch(() => undefined),
  events: (since) => readEvents(node, since).catch(() => undefined),
});

const recordsOf = (model: ClusterModel, name: string) =>
  model.swarms[nodeNamed(model, name)?.swarm ?? -1]?.records;

/** The model with the settings that are the subject. */
function useSettings(
  node: string,
  model: HostModel,
  removed: Details['removed'],
  swarm: SwarmRecords | undefined,
): HostModel {
  const focus = useFocus();
  const ids = containersInFocus(model, focus).join(' ');
  const read = useCallback(
    () => readSettings(readerOf(node), focus.topics, ids ? ids.split(' ') : [], removed, swarm),
    [node, focus, ids, removed, swarm],
  );
  return withSettings(model, useReading(node, read) ?? NO_SETTINGS, focus);
}

export function useScene(node: NodeFacts, engine: EngineFacts): Scene {
  const { name } = node;
  const command = useCommands((s) => lastChange(s.commands));
  const hops = useCluster((s) => s.hops);
  const swarm = useModel((model) => recordsOf(model, name));
  const isBuild = useCluster((s) => s.builds.some((event) => event.cause === command?.id));
  const project = useShownProject((s) => (s.node === name ? s.project : undefined));
  const chosen = useChosenRequest((s) => s.request);
  const highlight = useScreen((s) => s.highlight);
  const goals = useScreen((s) => s.goals);
  const isPlain = useIsPlain();
  const browsedPort = useScreen(({ page }) => (page?.node === name ? page.port : undefined));
  const isAlone = useModel(({ nodes }) => nodes.length === 1);
  const read = useCallback(
    (known: Details = NO_DETAILS) => readDetails(readerOf(name), engine, command, known),
    [name, engine, command],
  );
  const details = useReading(name, read) ?? NO_DETAILS;
  const model = useMemo(() => {
    const now = contentsOf(engine, details, swarm, project);
    const earlier = command && modelBefore(command.id);
    const old = earlier && nodeNamed(earlier, name)?.engine;
    if (!old) return now;
    const before = contentsOf(old, NO_DETAILS, recordsOf(earlier, name));
    const since = details.cause === command.id ? details : NO_DETAILS;
    // The backend doesn't see the writes to a real engine.
    const writes = currentMode() === 'simulated' ? command.facts?.writes : undefined;
    return withChanges(before, now, since, isBuild, writes);
  }, [engine, details, swarm, project, command, name, isBuild]);
  const hasReasons = useHelp('reasons');
  const requests = useMemo(() => {
    const { evidence } = details;
    if (chosen) return [requestOf(chosen, node, evidence, model) ?? []].flat();
    const connections = flowsOf(hops.filter(({ cause }) => cause === command?.id));
    const context = { command: command?.id, connections, hasReasons };
    const main = commandRequest(model, node, evidence, context);
    const others = failedConnections(model, evidence, command?.at ?? Infinity);
    // The engine's own connections to a registry are drawn as the pull or push.
    if (!main || (model.transfer && !hasFailed(main) && ['', 'dockerd'].includes(main.program)))
      return others;
    return [main, ...others.filter(({ from }) => from !== main.from)];
  }, [chosen, hops, command, node, model, details, hasReasons]);
  const detailed = useSettings(name, model, details.removed, swarm);
  const isRegistryDown = node.faults.some(({ of }) => of === 'registry');
  const showsLoad = useShowsLoad();
  const containers = detailed.containers.map((c) => ({
    ...c,
    reason: hasReasons ? c.reason : undefined,
    ...(isAlive(c) && !isRemoved(c) && showsLoad?.(c) && { hasLoad: true }),
  }));
  const placed = withOneOffPlaced({ model: { ...detailed, containers }, requests });
  const drawn = withGoals(placed.model, goals, name, isAlone);
  // The scene keeps its identity until it changes, so that it isn't laid out on every update.
  const text = JSON.stringify({
    // The layout measures text, so another language makes another scene.
    language: useLanguage(),
    model: isPlain ? plainModel(drawn, highlight) : drawn,
    requests: placed.requests,
    highlight,
    isRegistryDown,
    isPlain,
    browsedPort,
  });
  return useMemo(() => JSON.parse(text) as Scene, [text]);
}
