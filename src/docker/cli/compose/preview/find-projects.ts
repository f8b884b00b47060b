/** Discovery of a node's Compose projects: those with containers, and directories with a Compose file. */
import type { ProjectLocation } from '../../../../api/index.ts';
import { baseOf, compareText, joinPath } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { PROJECT_FILES, projectName } from '../index.ts';
import { listContainers } from '../converge/containers.ts';
import { LABEL } from '../converge/labels.ts';
import { ifPossible } from '../../errors.ts';

/** Typical project directories, and how deep to search them. */
const HOMES = ['/root', '/home', '/srv', '/opt'];
const DEPTH_MAX = 3;
const FOLDERS_MAX = 300;
const isSkipped = (name: string) => name.startsWith('.') || name === 'node_modules';

const listOf = (text = '') => text.split(',').filter((part) => part !== '');

export function* allProjects(): Sys<ProjectLocation[]> {
  // If the daemon is unreachable, projects are found only by searching directories.
  const containers = (yield* ifPossible(listContainers([['label', LABEL.project]], true))) ?? [];
  const known = new Map<string, ProjectLocation>();
  // Containers are listed newest first. Take each project's file paths from the labels of its newest container,
  // which are the most up to date.
  for (const { Labels } of containers) {
    const name = Labels[LABEL.project]!;
    const before = known.get(name);
    known.set(name, {
      name,
      folder: before?.folder ?? Labels[LABEL.workingDir] ?? '',
      files: before?.files ?? listOf(Labels[LABEL.configFiles]),
      envFiles: before?.envFiles ?? listOf(Labels[LABEL.environmentFile]),
      containers: (before?.containers ?? 0) + 1,
    });
  }
  const started = [...known.values()];
  const folders = (yield* projectFolders()).filter(
    (folder) => !started.some((project) => project.folder === folder),
  );
  const others = folders.map((folder) => ({
    name: projectName(baseOf(folder)),
    folder,
    files: [],
    envFiles: [],
    containers: 0,
  }));
  return [...started, ...others];
}

function* projectFolders(): Sys<string[]> {
  const found: string[] = [];
  let level = HOMES;
  let looked = 0;
  for (let depth = 0; depth <= DEPTH_MAX; depth++) {
    const next: string[] = [];
    for (const folder of level) {
      if (++looked > FOLDERS_MAX) return found;
      const entries = yield* sys.attempt(sys.readdir(folder));
      if (entries instanceof SysError) continue;
      if (entries.some(({ name }) => PROJECT_FILES.includes(name))) found.push(folder);
      for (const { name, type } of entries)
        if (type === 'dir' && !isSkipped(name)) next.push(joinPath(folder, name));
    }
    level = next.sort(compareText);
  }
  return found;
}
