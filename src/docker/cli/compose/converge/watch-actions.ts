/** `develop.watch` actions for changed files (docker/compose: pkg/compose/watch.go, internal/sync). */
import { writeTar, type TarEntry } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project } from '../index.ts';
import { open } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { warn } from '../../invocation.ts';
import { BUILD, buildServices } from './build.ts';
import { projectContainers } from './containers.ts';
import { CONVERGE, converge } from './create.ts';
import { runHooks } from './hooks.ts';
import { WATCH_LOGGER, type LogPrinter } from './log-printer.ts';
import { mapServices, withDependents } from './order.ts';
import { restartServices } from './restart.ts';
import type { Session } from './session.ts';
import { startServices } from './start.ts';
import type { Change } from './watch.ts';
import { pruneImages } from './images.ts';

/** A list as Go's `%q` prints it. */
const quoted = (names: readonly string[]) => `[${names.map((name) => `"${name}"`).join(' ')}]`;

export function* doBatch(
  session: Session,
  project: Project,
  printer: LogPrinter,
  changes: readonly Change[],
  prune: boolean,
): Sys<void> {
  const of = (isMeant: (action: string) => boolean) => {
    const own = changes.filter(({ rule }) => isMeant(rule.trigger.action));
    return [...new Set(own.map(({ rule }) => rule.service))];
  };
  const say = (text: string) => printer.log(WATCH_LOGGER, text);
  try {
    const rebuilt = of((action) => action === 'rebuild');
    if (rebuilt.length > 0) yield* rebuild(session, project, say, rebuilt, prune);
    for (const service of of((action) => action.startsWith('sync'))) {
      const own = changes.filter(
        ({ rule }) => rule.service === service && rule.trigger.action.startsWith('sync'),
      );
      yield* say(`Syncing service "${service}" after ${own.length} changes were detected`);
      yield* sync(session, project, service, own);
    }
    const restarted = of((action) => action.endsWith('restart'));
    if (restarted.length > 0) {
      yield* session.concurrently(() =>
        restartServices(session, project, restarted, undefined, false),
      );
      yield* say(`service(s) ${quoted(restarted)} restarted`);
    }
    yield* execute(session, project, changes);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    yield* warn(`Error handling changed files: ${error.message}`);
  }
}

/** Runs each rule's exec command once, after its files are synced. */
function* execute(session: Session, project: Project, changes: readonly Change[]): Sys<void> {
  const rules = new Set(changes.map(({ rule }) => rule));
  for (const { service, trigger } of rules) {
    if (trigger.action !== 'sync+exec' || !trigger.exec) continue;
    for (const container of yield* projectContainers(project.name, { services: [service] }))
      yield* runHooks(session, container, project.services[service], [trigger.exec]);
  }
}

function* sync(
  session: Session,
  project: Project,
  service: string,
  changes: readonly Change[],
): Sys<void> {
  const entries: TarEntry[] = [];
  const gone: string[] = [];
  for (const { path, target } of changes) {
    const entry = yield* entryOf(path, target);
    if (entry) entries.push(entry);
    else gone.push(target);
  }
  for (const container of yield* projectContainers(project.name, {
    all: true,
    services: [service],
  })) {
    if (gone.length > 0)
      yield* runHooks(session, container, project.services[service], [
        { command: ['rm', '-rf', ...gone] },
      ]);
    const opened = yield* open('PUT', `/containers/${container.Id}/archive`, {
      query: { path: '/', copyUIDGID: 'true', noOverwriteDirNonDir: 'true' },
      body: writeTar(entries),
    });
    yield* sys.close(opened.fd);
  }
}

/** Returns the tar entry for a changed file, or undefined if the file was deleted or is not a regular file. */
function* entryOf(path: string, name: string): Sys<TarEntry | undefined> {
  const stat = yield* sys.attempt(sys.stat(path));
  if (stat instanceof SysError || stat.type !== 'file') return undefined;
  const { mode, uid, gid, mtimeUs } = stat;
  const mtimeSeconds = Math.floor(mtimeUs / 1e6);
  const data = yield* sys.readFile(path);
  return { name, type: 'file', mode, uid, gid, mtimeSeconds, data };
}

function* rebuild(
  session: Session,
  whole: Project,
  say: (text: string) => Sys<void>,
  services: readonly string[],
  prune: boolean,
): Sys<void> {
  yield* say(`Rebuilding service(s) ${quoted(services)} after changes were detected...`);
  const project = mapServices(whole, (service) =>
    services.includes(service.name) ? { ...service, pull_policy: 'build' } : service,
  );
  yield* session.concurrently(function* () {
    let built: Readonly<Record<string, string>>;
    try {
      const build = { ...BUILD, services, log: say };
      built = yield* buildServices(session, project, build);
    } catch (error) {
      if (error instanceof CliError) yield* say(`Build failed. Error: ${error.message}`);
      throw error;
    }
    if (prune) yield* pruneImages(project.name, Object.values(built));
    yield* say(`service(s) ${quoted(services)} successfully built`);
    try {
      yield* converge(session, whole, { ...CONVERGE, services, recreate: 'force' });
    } catch (error) {
      if (error instanceof CliError)
        yield* say(`Failed to recreate services after update. Error: ${error.message}`);
      throw error;
    }
    try {
      yield* startServices(session, withDependents(whole, services));
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      yield* say(`Application failed to start after update. Error: ${error.message}`);
    }
  });
}
