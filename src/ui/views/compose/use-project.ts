/** Keeps a node's Compose projects up to date while the panel is open. */
import { useCallback, useMemo } from 'react';
import type {
  ContainerStateRecord,
  ContainerSummary,
  ProjectLocation,
  ProjectXray,
  ProjectsXray,
} from '../../../api/index.ts';
import { nodeNamed } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { readJson } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';
import type { ProjectChoice } from './chosen.ts';
import {
  PROJECT_LABEL,
  locationsOf,
  viewOf,
  withPresentStates,
  type ProjectView,
} from '../../../model/host/index.ts';

export interface Reading {
  readonly locations: readonly ProjectLocation[];
  readonly project: ProjectView | undefined;
  /** The data that `project` was made from. */
  readonly source?: Pick<ProjectXray, 'containers' | 'records'> | undefined;
  readonly lacksCompose?: true | undefined;
}

export function useProject(node: string, choice: ProjectChoice | undefined): Reading | undefined {
  const { name = '', folder = '' } = choice ?? {};
  const read = useCallback(() => readProject(node, { name, folder }), [node, name, folder]);
  const reading = useReading(node, read);
  const present = useModel((model) => nodeNamed(model, node)?.engine?.containers);
  return useMemo(() => {
    const { project, source } = reading ?? {};
    if (!reading || !project || !source || !present) return reading;
    return { ...reading, project: withPresentStates(project, source, present) };
  }, [reading, present]);
}

async function readProject(
  node: string,
  { name, folder }: ProjectChoice,
): Promise<Reading | undefined> {
  const query = new URLSearchParams({ project: name, folder });
  const xray = await readJson<ProjectsXray>(node, `/xray/projects?${query}`);
  if (!xray) return readFromLabels(node, name, folder);
  const { projects: locations, shown, lacksCompose } = xray;
  const project = shown && viewOf(shown, shown.containers, shown.records, shown);
  return { locations, project, source: shown, lacksCompose };
}

/** Uses only the Engine API, for real engines and for runs of older releases. */
async function readFromLabels(
  node: string,
  name: string,
  folder: string,
): Promise<Reading | undefined> {
  const all = await readJson<ContainerSummary[]>(node, '/v1.41/containers/json?all=1');
  if (!all) return undefined;
  const locations = locationsOf(all);
  const location =
    locations.find((each) => each.name === name) ??
    locations.find((each) => each.folder === folder) ??
    locations[0];
  if (!location) return { locations, project: undefined };
  const containers = all.filter(({ Labels }) => Labels[PROJECT_LABEL] === location.name);
  const records = await Promise.all(
    containers.map(({ Id }) =>
      readJson<ContainerStateRecord>(node, `/v1.41/containers/${Id}/json`),
    ),
  );
  const known = records.filter((record) => record !== undefined);
  const project = viewOf(location, containers, known, undefined);
  return { locations, project, source: { containers, records: known } };
}
