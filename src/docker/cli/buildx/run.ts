/**
 * A single build, with its progress output and the source locations of its errors (docker/buildx
 * `commands/build.go`).
 */
import { showLocation, type VertexStatus } from '../../../api/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { JsonStream, open } from '../client.ts';
import { CliError } from '../errors.ts';
import { err } from '../invocation.ts';
import type { WireMessage } from '../message-display.ts';
import { registryAuth } from '../registry-auth.ts';
import { prepareBuild, removeTemporary, type BuildSpec, type PreparedBuild } from './build-spec.ts';
import type { BuildDisplay } from '../buildkit/index.ts';
import { newRef, solve, type Solved } from './solve.ts';

export interface Built<D extends BuildDisplay = BuildDisplay> extends Solved<D> {
  readonly prepared: PreparedBuild;
}

/**
 * Runs a build. Pass `isLast` as false if another build follows on the same progress display, which then stays
 * open unless this build fails.
 */
export function* build<D extends BuildDisplay>(
  spec: BuildSpec,
  env: Readonly<Record<string, string>>,
  display: D,
  isLast = true,
): Sys<Built<D>> {
  const built = yield* tryToBuild(spec, env, display, isLast);
  const { failure } = built;
  if (!failure) return built;
  for (const place of failure.places) yield* err(showLocation(place));
  throw new CliError(`failed to solve: ${failure.message}`);
}

/** Runs a build and returns any failure instead of throwing it. */
export function* tryToBuild<D extends BuildDisplay>(
  spec: BuildSpec,
  env: Readonly<Record<string, string>>,
  display: D,
  isLast: boolean,
): Sys<Built<D>> {
  const prepared = yield* prepareBuild(spec, env);
  try {
    const solved = yield* solve(prepared.request, display);
    let { display: shown } = solved;
    if (!solved.failure) shown = yield* pushAll(prepared.pushed, env, shown);
    if (isLast || solved.failure) yield* shown.show(true);
    return { ...solved, display: shown, prepared };
  } finally {
    yield* removeTemporary(prepared);
  }
}

/** Runs `work` and adds a prefix to the message of any error that it throws. */
export function* inWords<T>(words: string, work: Sys<T>): Sys<T> {
  try {
    return yield* work;
  } catch (error) {
    if (!(error instanceof CliError) || words === '') throw error;
    throw new CliError(`${words}${error.message}`, error.exitCode);
  }
}

// --- `--push`: the daemon itself pushes the built image

function* pushAll<D extends BuildDisplay>(
  names: readonly string[],
  env: Readonly<Record<string, string>>,
  display: D,
): Sys<D> {
  for (const name of names) yield* push(name, env, display);
  return display;
}

function* push(
  name: string,
  env: Readonly<Record<string, string>>,
  display: BuildDisplay,
): Sys<void> {
  const digest = `sha256:${yield* newRef()}`;
  const { unixUs: started } = yield* sys.clock();
  const vertex = { digest, inputs: [], name: `pushing ${name} with docker`, cached: false };
  const tell = function* (error: string | undefined, statuses: readonly VertexStatus[]) {
    const { unixUs: now } = yield* sys.clock();
    const end = error === undefined ? {} : { completed: now };
    const vertexes = [{ ...vertex, started, error: error ?? '', ...end }];
    display.update({ vertexes, statuses, logs: [] }, now);
    yield* display.show(false);
  };
  yield* tell(undefined, []);
  const [, repository = name, tag = ''] = /^(.*?)(?::([^:/]+))?$/.exec(name) ?? [];
  const { fd } = yield* open('POST', `/images/${repository}/push`, {
    query: { tag: tag === '' ? 'latest' : tag },
    headers: yield* registryAuth(env, name),
  });
  const stream = new JsonStream(fd);
  let failure = '';
  for (;;) {
    const message: WireMessage | undefined = yield* stream.next<WireMessage>();
    if (!message) break;
    if (message.errorDetail) failure = message.errorDetail.message ?? '';
    if (message.id === undefined || message.status === undefined) continue;
    const { current = 0, total = 0 } = message.progressDetail ?? {};
    const { unixUs: now } = yield* sys.clock();
    const isOver = !/^(Pushing|Preparing|Waiting)$/.test(message.status);
    const status = {
      id: `pushing layer ${message.id}`,
      vertex: digest,
      current,
      total,
      timestamp: now,
      started,
      ...(isOver ? { completed: now } : {}),
    };
    yield* tell(undefined, [status]);
  }
  yield* sys.close(fd);
  yield* tell(failure, []);
  if (failure === '') return;
  yield* display.show(true);
  throw new CliError(failure);
}
