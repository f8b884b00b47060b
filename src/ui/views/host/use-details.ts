/** Reads the details of a host that its screen lacks, through the Engine API. */
import { useCallback } from 'react';
import type { ContainerSummary, NodeScreen, ProjectsXray } from '../../../api';
import { currentMode } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import type { CommandRecord } from '../../state/command-store';
import { PROJECT_LABEL } from '../compose/project-view';
import { eventsIn } from './changes';
import { listedImages } from './model';
import { NO_DETAILS, type Details } from './host-objects';
import { readJson, readText, useReading } from './use-reading';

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

async function readIdleProjects({ name: node, containers }: NodeScreen): Promise<string[]> {
  const unstarted = containers.filter(({ State }) => State === 'created');
  const idle: string[] = [];
  for (const project of new Set(unstarted.flatMap(({ Labels }) => Labels[PROJECT_LABEL] ?? []))) {
    const query = new URLSearchParams({ project });
    const found = await readJson<ProjectsXray>(node, `/xray/projects?${query}`);
    if (found?.shown?.isWorking === false) idle.push(project);
  }
  return idle;
}

async function readDetails(
  screen: NodeScreen,
  command: CommandRecord | undefined,
  known: Details,
): Promise<Details> {
  const { name: node } = screen;
  const read = <T>(path: string) => readJson<T>(node, `/v1.41${path}`);
  const layersOf = async (id: string) => {
    type Image = { RootFS: { Layers?: string[] } };
    const own = known.layers[id] ?? (await read<Image>(`/images/${id}/json`))?.RootFS.Layers;
    return own ? [[id, own] as const] : [];
  };
  const ifOomKilled = async ({ Id, Status }: ContainerSummary) => {
    type Inspected = { State: { OOMKilled: boolean } };
    if (!Status.startsWith('Exited (137)')) return [];
    return (await read<Inspected>(`/containers/${Id}/json`))?.State.OOMKilled ? [Id] : [];
  };
  const [layers, oomKilled, sized = [], list, idleProjects, events] = await Promise.all([
    Promise.all(listedImages(screen).map(({ Id }) => layersOf(Id))),
    Promise.all(screen.containers.map(ifOomKilled)),
    read<ContainerSummary[]>('/containers/json?all=1&size=1'),
    read<{ Volumes: { Name: string }[] | null }>('/volumes'),
    readIdleProjects(screen),
    command && readEvents(node, command.at),
  ]);
  return {
    layers: Object.fromEntries(layers.flat()),
    writableBytes: Object.fromEntries(sized.map(({ Id, SizeRw = 0 }) => [Id, SizeRw])),
    oomKilled: oomKilled.flat(),
    volumes: (list?.Volumes ?? []).map(({ Name }) => Name).toSorted(),
    idleProjects,
    cause: command?.id,
    events: eventsIn(events ?? '', command?.text ?? ''),
    bytesBefore: command?.id === known.cause ? known.bytesBefore : known.writableBytes,
  };
}

export function useDetails(screen: NodeScreen, command: CommandRecord | undefined): Details {
  const read = useCallback(
    (known: Details) => readDetails(screen, command, known),
    [screen, command],
  );
  return useReading(read, NO_DETAILS);
}
