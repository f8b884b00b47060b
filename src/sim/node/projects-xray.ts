/**
 * The node's Compose projects, for the page: each project's files compared with what is actually running
 * (cli/preview).
 */
import { isApiError, type ProjectLocation, type ProjectsXray } from '../../api/index.ts';
import { asRelease, lookAtProjects, type Origins } from '../../docker/cli/index.ts'; // deferred
import { SysError, attempt, find, pathOf } from '../../linux/kernel/index.ts';
import { OLDEST, releaseOf } from '../../api/versions/index.ts';
import { readNow } from './read-now.ts';
import type { System } from './system.ts';

/** Compose commands that start containers. */
const STARTS = /^(up|start|restart|create|run|watch)$/;

export function projectsXray(system: System, query: ReadonlyMap<string, string>): ProjectsXray {
  if (releaseOf(system.engineVersion) === OLDEST) return { projects: [], lacksCompose: true };
  const core = system.daemon?.engine.core;
  const origins: Origins = (id) => {
    const found = core?.container(id);
    return found && !isApiError(found) ? found : undefined;
  };
  const wanted = { name: query.get('project'), folder: query.get('folder') };
  const xray = readNow(
    system,
    asRelease(
      releaseOf(system.engineVersion),
      lookAtProjects(wanted, origins, (place) => isWorkedOn(system, place)),
    ),
  );
  if (!xray.shown) return xray;
  // Take the labels from the page's container summaries. Unlike the Engine API, they mark the containers that
  // run a placeholder.
  const labels = new Map(
    system.daemon?.engine.containerSummaries().map(({ Id, Labels }) => [Id, Labels]),
  );
  const containers = xray.shown.containers.map((each) => ({
    ...each,
    Labels: labels.get(each.Id) ?? each.Labels,
  }));
  return { ...xray, shown: { ...xray.shown, containers } };
}

/**
 * Whether a Compose command that starts this project is still running. A command matches if it runs in the
 * project's folder, or names the project or one of its files.
 */
function isWorkedOn({ kernel }: System, { name, folder, files }: ProjectLocation): boolean {
  const walker = kernel.walker();
  return kernel.processes().some(({ pid, argv }) => {
    if (!/(^|\/)docker(-compose)?$/.test(argv[0] ?? '') || !argv.some((word) => STARTS.test(word)))
      return false;
    if (!argv[0]!.endsWith('-compose') && !argv.includes('compose')) return false;
    if (argv.includes(name) || argv.some((word) => files.includes(word))) return true;
    const place = attempt(() => find(walker, `/proc/${pid}/cwd`));
    if (place instanceof SysError) return false;
    const cwd = pathOf(walker.namespace, walker.root, place) ?? '';
    return cwd === folder || cwd.startsWith(`${folder}/`);
  });
}
