/**
 * The UI's preview of a node's Compose projects. The UI gets its data by running these read-only programs
 * against the node.
 */
import type { ContainerStateRecord, ProjectLocation, ProjectsXray } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { get } from '../../client.ts';
import { projectContainers } from '../converge/containers.ts';
import { ifPossible } from '../../errors.ts';
import { allProjects } from './find-projects.ts';
import { previewProject, type Origins } from './project.ts';

export type { Origins };

export interface Wanted {
  readonly name: string | undefined;
  readonly folder: string | undefined;
}

export function* lookAtProjects(
  { name, folder }: Wanted,
  origins: Origins,
  isWorkedOn: (project: ProjectLocation) => boolean,
): Sys<ProjectsXray> {
  const projects = yield* allProjects();
  const place =
    projects.find((project) => project.name === name && project.folder === folder) ??
    // If no project matches both name and directory, match the directory alone. A project's listed name can
    // change once it has containers, because the name is then taken from them.
    projects.find((project) => project.folder === folder) ??
    projects[0];
  if (!place) return { projects };
  const shown = yield* previewProject(place, origins);
  const containers = (yield* ifPossible(projectContainers(shown.name, { all: true }))) ?? [];
  const records: ContainerStateRecord[] = [];
  for (const { Id } of containers)
    records.push(yield* get<ContainerStateRecord>(`/containers/${Id}/json`));
  return { projects, shown: { ...shown, isWorking: isWorkedOn(place), containers, records } };
}
