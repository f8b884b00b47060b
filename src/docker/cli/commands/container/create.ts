/** `docker create`, and the container creation it shares with `run`. Pulls the image if it is missing. */
import { CREATE_WARNINGS, NOT_RUN } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { rejection, isReferenceError, parseReference } from '../../../../api/index.ts';
import { sys, SysError, type Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { post } from '../../client.ts';
import { requireTrust } from '../../content-trust.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { err, line, type Invocation } from '../../invocation.ts';
import { MessageDisplay } from '../../message-display.ts';
import { pullTo } from '../image/pulling.ts';
import { withTag } from '../service/image.ts';
import { createBody, type CreateBody } from './config.ts';
import { CONTAINER_FLAGS } from './flags.ts';
import { checkPlatform, platformError } from '../../values/platform.ts';

export interface Created {
  readonly Id: string;
  readonly Warnings: readonly string[] | null;
}

export function* createContainer(c: Invocation, body: CreateBody): Sys<Created> {
  checkPlatform(c.flags);
  const { Dns, Memory, OomKillDisable } = body.HostConfig;
  const warnings = inRelease(CREATE_WARNINGS);
  if (OomKillDisable && Memory === 0) yield* err(warnings.oom);
  const local = Dns?.find((server) => /^127(\.\d+){3}$|^::1$/.test(server));
  if (local !== undefined && !warnings.comeLast) yield* err(warnings.dns(local));
  const cidfile = c.flags.text('cidfile');
  if (cidfile !== '') yield* checkCidFile(cidfile);
  try {
    const created = yield* createChecked(c, body, cidfile);
    if (local !== undefined && warnings.comeLast) yield* err(warnings.dns(local));
    return created;
  } catch (error) {
    // The `--cidfile` file was created before the request. Remove it, because there is no container ID to write.
    if (cidfile !== '' && error instanceof CliError) yield* sys.unlink(cidfile);
    throw error;
  }
}

function* createChecked(c: Invocation, body: CreateBody, cidfile: string): Sys<Created> {
  const { flags } = c;
  yield* requireTrust(c.env, flags, body.Image);
  const name = flags.text('name');
  const policy = flags.text('pull');
  const query = { name: name || undefined, platform: flags.text('platform') || undefined };
  const quiet = flags.bool('quiet');
  const pull = function* () {
    const display = quiet ? undefined : yield* MessageDisplay.on(2);
    yield* pullTo(withTag(body.Image), flags.text('platform'), display, c.env);
  };
  checkImage(body.Image, flags.text('platform'));
  if (policy === 'always') yield* pull();
  let created: Created;
  try {
    created = yield* post<Created>('/containers/create', { query, body });
  } catch (error) {
    // The client treats any 404 as a missing image.
    const missing = error instanceof CliError && error.status === 404;
    if (!missing || policy !== 'missing') throw error;
    if (!quiet) yield* err(`Unable to find image '${withTag(body.Image)}' locally\n`);
    yield* pull();
    created = yield* post<Created>('/containers/create', { query, body });
  }
  for (const warning of created.Warnings ?? []) yield* err(`WARNING: ${warning}\n`);
  if (cidfile !== '') yield* sys.writeFile(cidfile, created.Id);
  return created;
}

function* checkCidFile(path: string): Sys<void> {
  const error = yield* sys.attempt(sys.stat(path), 'ENOENT');
  if (error instanceof SysError) return yield* makeCidFile(path);
  throw new CliError(
    `container ID file found, make sure the other container isn't running or delete ${path}`,
  );
}

function* makeCidFile(path: string): Sys<void> {
  const error = yield* sys.attempt(sys.writeFile(path, ''));
  if (error instanceof SysError) {
    const why = `open ${path}: ${errnoText(error)}`;
    throw new CliError(`failed to create the container ID file: ${why}`);
  }
}

/** Validates the image reference and the platform, as the real client does before it sends the request. */
function checkImage(image: string, platform: string): void {
  const reference = /^[a-f0-9]{64}$/.test(image) ? undefined : parseReference(image, { inRelease });
  if (reference && isReferenceError(reference))
    throw new CliError(reference.referenceError).because(rejection('bad-reference', image));
  const error = platform && platformError(platform);
  if (error) throw new CliError(`error parsing specified platform: ${error}`);
}

/**
 * An error from `run` or `create`. `started` means that the container was created, and the error occurred
 * while starting it.
 */
export function runError(verb: string, message: string, started = false, code = 125): CliError {
  return new CliError(inRelease(NOT_RUN)(verb, message, started), code);
}

export const containerCreate: Command = {
  kind: 'command',
  name: 'create',
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  summary: 'Create a new container',
  flags: [
    ...CONTAINER_FLAGS,
    {
      name: 'pull',
      type: 'string',
      help: 'Pull image before creating ("always"|"missing"|"never") (default "missing")',
      preset: 'missing',
    },
  ],
  flagsEndAtArgs: true,
  args: atLeast(1),
  completes: ['image', 'none'],
  *run(c) {
    let body: CreateBody;
    try {
      body = yield* createBody(c, false);
    } catch (error) {
      if (error instanceof CliError) throw runError('create', error.message);
      throw error;
    }
    const created = yield* createContainer(c, body);
    yield* line(created.Id);
  },
};
