/** Project volumes: looked up by name, created, or recreated if the Compose file changed them. */
import { rejection } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project, VolumeConfig } from '../index.ts';
import { get, post, remove } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { warn } from '../../invocation.ts';
import { done, failed, working } from '../../progress/index.ts';
import { projectContainers } from './containers.ts';
import { volumeHash } from '../index.ts';
import { LABEL } from './labels.ts';
import { ask } from './ask.ts';
import { removeStopped } from './remove.ts';
import type { Session } from './session.ts';
import { stopServices } from './stop.ts';

interface Volume {
  readonly Name: string;
  readonly Labels: Readonly<Record<string, string>> | null;
}

/** The volumes' names in the engine, by their keys in the Compose file. */
export type VolumeNames = Readonly<Record<string, string>>;

export function* ensureVolumes(
  session: Session,
  project: Project,
  assumeYes: boolean,
): Sys<VolumeNames> {
  const names: Record<string, string> = {};
  for (const [key, volume] of Object.entries(project.volumes)) {
    yield* ensureVolume(session, project, key, volume, assumeYes);
    names[key] = volume.name ?? key;
  }
  return names;
}

export function* inspectVolume(name: string): Sys<Volume | undefined> {
  try {
    return yield* get<Volume>(`/volumes/${name}`);
  } catch (error) {
    if (error instanceof CliError && error.status === 404) return undefined;
    throw error;
  }
}

export function* checkExternalVolume(name: string): Sys<void> {
  if (yield* inspectVolume(name)) return;
  yield* sys.evidence(rejection('no-external-volume', name));
  throw new CliError(`external volume "${name}" not found`);
}

export function* warnOfForeignVolume(project: Project, { Name, Labels }: Volume): Sys<void> {
  const owner = Labels?.[LABEL.project];
  const exists = `volume "${Name}" already exists but was`;
  const advice = 'Use `external: true` to use an existing volume';
  if (owner === undefined) yield* warn(`${exists} not created by Docker Compose. ${advice}`);
  else if (owner !== project.name)
    yield* warn(`${exists} created for project "${owner}" (expected "${project.name}"). ${advice}`);
}

export const askToRecreate = (name: string) =>
  ask(
    `Volume "${name}" exists but doesn't match configuration in compose file. Recreate (data will be lost)?`,
  );

function* ensureVolume(
  session: Session,
  project: Project,
  key: string,
  volume: VolumeConfig,
  assumeYes: boolean,
): Sys<void> {
  const name = volume.name ?? key;
  if (volume.external) return yield* checkExternalVolume(name);
  const found = yield* inspectVolume(name);
  if (!found) return yield* createVolume(session, project, key, volume);
  yield* warnOfForeignVolume(project, found);
  const before = found.Labels?.[LABEL.configHash];
  if (before === undefined || before === volumeHash(volume)) return;
  if (!assumeYes && !(yield* askToRecreate(name))) return;
  yield* removeChanged(session, project, key, name);
  yield* createVolume(session, project, key, volume);
}

export function* createVolume(
  session: Session,
  project: Project,
  key: string,
  volume: VolumeConfig,
): Sys<void> {
  const name = volume.name ?? key;
  const line = `Volume ${name}`;
  yield* session.event(working(line, 'Creating'));
  const body = {
    Name: name,
    Driver: volume.driver ?? '',
    DriverOpts: volume.driver_opts ?? null,
    Labels: {
      ...volume.labels,
      [LABEL.volume]: key,
      [LABEL.project]: project.name,
      [LABEL.version]: session.compose.version,
      [LABEL.configHash]: volumeHash(volume),
    },
  };
  try {
    yield* post('/volumes/create', { body });
  } catch (error) {
    if (error instanceof CliError) yield* session.event(failed(line, 'Error', error.message));
    throw error;
  }
  yield* session.event(done(line, 'Created'));
}

/** Removes a changed volume along with the containers that use it. */
function* removeChanged(session: Session, project: Project, key: string, name: string): Sys<void> {
  const services = Object.values(project.services)
    .filter(({ volumes = [] }) => volumes.some(({ source }) => source === key))
    .map((service) => service.name);
  yield* stopServices(session, project, { services });
  const containers = yield* projectContainers(project.name, { all: true, services });
  yield* removeStopped(session, containers, {});
  yield* remove(`/volumes/${name}`, { query: { force: 1 } });
}

/** Removes a volume as `down -v` does: one that is still in use is kept. */
export function* removeVolume(session: Session, name: string): Sys<void> {
  if (!(yield* inspectVolume(name))) return;
  const line = `Volume ${name}`;
  yield* session.event(working(line, 'Removing'));
  yield* session.event(yield* removed(line, `/volumes/${name}`));
}

/**
 * Deletes the Docker object at this API path and returns a progress event. An object that is in use or
 * already removed gives a warning, not an error.
 */
export function* removed(line: string, path: string) {
  try {
    yield* remove(path, path.startsWith('/volumes') ? { query: { force: 1 } } : {});
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    if (error.status === 409)
      return { id: line, status: 'warning' as const, statusText: 'Resource is still in use' };
    if (error.status === 404) return done(line, 'Warning: No resource found to remove');
    throw error;
  }
  return done(line, 'Removed');
}
