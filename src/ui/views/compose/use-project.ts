/** Keeps a node's Compose projects up to date while the panel is open. */
import { useCallback } from 'react';
import type {
  ContainerStateRecord,
  ContainerSummary,
  ProjectLocation,
  ProjectsXray,
} from '../../../api/index.ts';
import { readJson } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';
import type { ProjectChoice } from './chosen.ts';
import { PROJECT_LABEL, locationsOf, viewOf, type ProjectView } from '../../../model/host/index.ts';

export interface Reading {
  readonly locations: readonly ProjectLocation[];
  readonly project: ProjectView | undefined;
  readonly lacksCompose?: true | undefined;
}

export function useProject(node: string, choice: ProjectChoice | undefined): Reading | undefined {
  const { name = '', folder = '' } = choice ?? {};
  const read = useCallback(() => readProject(node, { name, folder }), [node, name, folder]);
  return useReading(node, read);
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
  return { locations, project, lacksCompose };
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
  return { locations, project: viewOf(location, containers, known, undefined) };
}
