/** The Engine API's `/build` routes (moby `api/server/router/build`). */
import {
  recordEvidence,
  rejection,
  ignoreRules,
  isApiError,
  isPatternFailure,
  isReferenceError,
  parseReference,
  readIgnoreFile,
  route,
  type ApiCall,
  type ReferenceReader,
  type Router,
} from '../../../../api/index.ts';
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { cleanPath } from '../../../../lib/go-compat/index.ts';
import type { EngineCore } from '../../core.ts';
import type { EngineParts } from '../../parts.ts';
import { UnionFs } from '../../files/union-fs.ts';
import { Build } from './build.ts';
import { readTree } from '../dockerfile/context-tar.ts';
import { readDockerfile, type ParsedDockerfile } from '../dockerfile/dockerfile.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { readBuildOptions, type BuildOptions } from '../dockerfile/options.ts';
import { BuildOutput } from './output.ts';
import { findIn, readAll } from '../dockerfile/source.ts';
import { DOCKERFILE_LANGUAGE } from '../../../../api/versions/index.ts';
import type { Language } from '../dockerfile/dialect.ts';

function build(engine: EngineParts, call: ApiCall): void {
  const options = readBuildOptions(call);
  if (isApiError(options)) return call.fail(options);
  if (call.query.get('version') === '2') return engine.buildKit.build(call, options);
  const output = new BuildOutput(call, options.quiet);
  try {
    checkTags(options, call);
    const owners = new Map<string, string>();
    const context = openContext(engine.core, call, options, owners);
    const dockerfile = takeDockerfile(
      context,
      options.dockerfile,
      engine.core.inRelease(DOCKERFILE_LANGUAGE),
    );
    const started = new Build(
      engine.core,
      engine.lifecycle,
      options,
      output,
      context,
      owners,
      dockerfile,
    );
    call.receiver = started;
    started.start();
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    recordEvidence(engine.core.runtime, error.asEvidence(options.tags));
    output.fail(error);
  }
}

function checkTags({ tags }: BuildOptions, reader: ReferenceReader): void {
  for (const tag of tags) {
    const reference = parseReference(tag, reader);
    if (isReferenceError(reference)) throw new BuildFailure(reference.referenceError);
    if (reference.digest !== undefined) throw new BuildFailure('build tag cannot contain a digest');
  }
}

function openContext(
  core: EngineCore,
  call: ApiCall,
  options: BuildOptions,
  owners: Map<string, string>,
): UnionFs {
  const { kernel } = core;
  const { remote } = options;
  if (remote !== '') throw unreachableContext(remote);
  const tree = readTree(call.body, owners);
  return new UnionFs(kernel.nextDevice(), [tree], kernel.wallClock, kernel.disk);
}

/** The error for a remote context, since nothing on the simulated network serves one. */
function unreachableContext(remote: string): BuildFailure {
  const match = /^https?:\/\/([^/:?#]*)(?::(\d+))?/.exec(remote);
  if (/^(git|github\.com)|\.git(#|$)/.test(remote))
    return new BuildFailure(`not simulated: context ${remote}`, undefined, 501);
  if (!match) return new BuildFailure(`remoteURL (${remote}) could not be recognized as URL`);
  const [, host, port = remote.startsWith('https') ? '443' : '80'] = match;
  const reason = /^[\d.]+$/.test(host!)
    ? `dial tcp ${host}:${port}: connect: connection refused`
    : `dial tcp: lookup ${host} on 192.168.0.2:53: no such host`;
  return new BuildFailure(`error downloading remote context ${remote}: Get "${remote}": ${reason}`);
}

/** Reads and parses the Dockerfile in the build context, like moby's `withDockerfileFromContext`. */
function takeDockerfile(context: UnionFs, path: string, language: Language): ParsedDockerfile {
  if (/^\.\.(?:\/|$)/.test(cleanPath(path)))
    throw new BuildFailure(`forbidden path outside the build context: ${path} ()`);
  let found = findIn(context, path);
  let name = path;
  if (!found && path === 'Dockerfile') {
    name = 'dockerfile';
    found = findIn(context, name);
  }
  if (!found)
    throw new BuildFailure(`Cannot locate specified Dockerfile: ${path}`).because(
      rejection('no-dockerfile'),
    );
  if (found.inode.type === 'dir') {
    const where = `/var/lib/docker/tmp/docker-builder000000000/${found.path}`;
    throw new BuildFailure(`unexpected error reading Dockerfile: read ${where}: is a directory`);
  }
  const parsed = readDockerfile(path, readAll(context, found.inode), language);
  removeIgnored(context, name);
  return parsed;
}

/**
 * Removes the Dockerfile and `.dockerignore` from the context if they are ignored, so that COPY cannot see
 * them. The client sends both files even then.
 */
function removeIgnored(context: UnionFs, dockerfile: string): void {
  const ignore = findIn(context, '.dockerignore');
  if (!ignore || ignore.inode.type !== 'file') return;
  const rules = ignoreRules(readIgnoreFile(decodeUtf8(readAll(context, ignore.inode))));
  if (isPatternFailure(rules)) return;
  for (const path of ['.dockerignore', dockerfile]) {
    if (rules.matches(path) !== true) continue;
    const slash = path.lastIndexOf('/');
    const dir = findIn(context, slash < 0 ? '' : path.slice(0, slash));
    if (dir && context.lookup(dir.inode, path.slice(slash + 1)))
      context.unlink(dir.inode, path.slice(slash + 1));
  }
}

export const BUILD_ROUTES: Router<EngineParts> = [
  route('POST /build', build),
  route('POST /build/prune', (engine, call) => engine.buildKit.prune(call)),
  route('POST /build/cancel', (engine, call) => engine.buildKit.cancel(call)),
];
