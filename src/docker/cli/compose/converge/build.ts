/** Builds the images of services as `buildx bake` does (docker/compose: pkg/compose/build.go, build_bake.go). */
import { sha1 } from '@noble/hashes/legacy.js';
import { NOTICES, showLocation } from '../../../../api/index.ts';
import { encodeUtf8, toHex } from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  withSelectedServices,
  withServicesEnabled,
  type MappingWithEquals,
  type Project,
} from '../index.ts';
import { tryToBuild } from '../../buildx/index.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { done, working } from '../../progress/index.ts';
import { buildsBefore, specOfTarget } from './bake-spec.ts';
import { BakeDisplay } from './bake-display.ts';
import { bakeFile, bakeTargets, type BakeTarget } from './bake-file.ts';
import type { ImageIds, LocalImages } from './images.ts';
import { imageOf } from './names.ts';
import type { Session } from './session.ts';
import { BUILDS_INDEXES } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

export interface BuildOptions {
  readonly services: readonly string[];
  /** Also build the services' dependencies. */
  readonly deps: boolean;
  readonly pull: boolean;
  readonly push: boolean;
  readonly noCache: boolean;
  readonly quiet: boolean;
  readonly print: boolean;
  readonly args: MappingWithEquals;
  readonly ssh?: string;
  readonly provenance?: string;
  /** If set, progress lines go to this function instead of the screen. */
  readonly log?: (line: string) => Sys<void>;
}

export const BUILD: BuildOptions = {
  services: [],
  deps: false,
  pull: false,
  push: false,
  noCache: false,
  quiet: false,
  print: false,
  args: {},
};

/**
 * Builds the services' images and returns their IDs by image name. Existing local images are not rebuilt
 * unless the service's pull policy requires it.
 */
export function* buildServices(
  session: Session,
  whole: Project,
  options: BuildOptions,
  local: LocalImages = {},
): Sys<ImageIds> {
  const wanted = wantedOf(whole, options.services);
  const named = [...wanted];
  const project = withSelectedServices(withServicesEnabled(whole, named), named);
  const built = Object.values(project.services)
    .filter(({ name, build }) => build && (options.deps || wanted.has(name)))
    .filter(
      (service) => service.pull_policy === 'build' || !local[imageOf(service, project, session)],
    )
    .map(({ name }) => name);
  if (built.length === 0) return {};
  const targets = bakeTargets(session, project, options);
  const file = bakeFile(targets, built);
  if (options.print) {
    yield* line(file);
    return {};
  }
  if (session.compose.reportsResources)
    for (const name of built)
      yield* session.event(working(`Image ${targets.get(name)!.image}`, 'Building'));
  if (session.isDryRun) return yield* bakeNothing(session, targets, built);
  return yield* bake(session, project, options, targets, built, file);
}

/**
 * Returns the named services (all, if none are named), plus any service that one of them uses as an
 * additional build context (`service:NAME`).
 */
function wantedOf({ services }: Project, named: readonly string[]): Set<string> {
  const all = new Set(named.length > 0 ? named : Object.keys(services));
  for (const name of all)
    for (const path of Object.values(services[name]?.build?.additional_contexts ?? {})) {
      const other = /^service:(.*)$/.exec(path)?.[1];
      if (other !== undefined) all.add(other);
    }
  return all;
}

const builtEvent = ({ compose }: Session, name: string) =>
  done(compose.reportsResources ? `Image ${name}` : name, 'Built');

/** Prints the `--dry-run` output instead of building. */
function* bakeNothing(
  session: Session,
  targets: ReadonlyMap<string, BakeTarget>,
  built: readonly string[],
): Sys<ImageIds> {
  const told = (id: string, text: string) => ({ id, status: 'done', text }) as const;
  const ids: Record<string, string> = {};
  for (const name of built) {
    const { image } = targets.get(name)!;
    const id = `dryRun-${toHex(sha1(encodeUtf8(name)))}`;
    ids[image] = id;
    yield* session.event(told(`${name} ==>`, `==> writing image ${id}`));
    yield* session.event(told(`${name} ==> ==>`, `naming to ${image}`));
  }
  for (const name of built) yield* session.event(builtEvent(session, name));
  return ids;
}

function* bake(
  session: Session,
  project: Project,
  options: BuildOptions,
  targets: ReadonlyMap<string, BakeTarget>,
  built: readonly string[],
  file: string,
): Sys<ImageIds> {
  const { mode } = session.progress;
  const terminal =
    (mode === 'tty' && !session.compose.reportsResources) ||
    (['tty', 'auto'].includes(mode) && (yield* sys.isatty(1)));
  const isQuiet = options.quiet || mode === 'quiet';
  const display = new BakeDisplay(terminal && !options.log, built.length > 1, isQuiet, options.log);
  yield* display.begin(encodeUtf8(file).length);
  const ids: Record<string, string> = {};
  const finished = new Set<string>();
  const env = { ...project.environment, ...session.env };
  try {
    if (built.some((name) => buildsBefore(targets.get(name)!).some((other) => !targets.has(other))))
      throw new CliError('failed to find target');
    yield* session.together(built, function* (name) {
      const target = targets.get(name)!;
      while (buildsBefore(target).some((other) => built.includes(other) && !finished.has(other)))
        yield* sys.poll([]);
      const { entitlements = [], privileged, sbom } = target.service.build;
      const { provenance } = target;
      if (privileged || entitlements.some((each) => each !== 'network.host'))
        yield* sys.notice(
          privileged ? 'build.privileged' : 'build.entitlements',
          NOTICES.entitlements,
        );
      for (const [key, value] of [
        ['provenance', provenance],
        ['sbom', sbom],
      ] as const)
        if (value && value !== 'false')
          yield* sys.notice(
            `build.${key}`,
            NOTICES[inRelease(BUILDS_INDEXES) ? key : 'attestations'],
          );
      const spec = specOfTarget(session, project, target);
      const one = yield* tryToBuild(spec, env, display.of(target.name), false);
      if (one.failure) {
        const words = built.length > 1 ? `target ${target.name}: ` : '';
        const places = one.failure.places.map(showLocation).join('');
        throw new CliError(`${places}${words}failed to solve: ${one.failure.message}`);
      }
      ids[target.image] = one.response.get('containerimage.digest') ?? '';
      finished.add(name);
    });
  } catch (error) {
    yield* display.fail();
    // Real Compose joins the build plugin's error lines with newlines although they already end in one, so
    // the message is double-spaced.
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`${error.message.replace(/\n$/, '').replaceAll('\n', '\n\n')}\n`);
  }
  yield* display.end();
  for (const name of built) yield* session.event(builtEvent(session, targets.get(name)!.image));
  return ids;
}
