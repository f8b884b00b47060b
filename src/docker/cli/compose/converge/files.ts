/**
 * Secrets and configs whose content is inline in the Compose file or comes from the environment. They are
 * written into a container before it starts.
 */
import { encodeUtf8 } from '../../../../lib/base/index.ts';
import { writeTar } from '../../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { FileObjectConfig, FileReferenceConfig, Project, ServiceConfig } from '../index.ts';
import { open } from '../../client.ts';
import { CliError } from '../../errors.ts';
import type { FileKind } from './mounts.ts';

export function* injectFiles(
  kind: FileKind,
  project: Project,
  service: ServiceConfig,
  id: string,
): Sys<void> {
  const isSecret = kind === 'secret';
  for (const use of (isSecret ? service.secrets : service.configs) ?? []) {
    const { source = '' } = use;
    const defined = (isSecret ? project.secrets : project.configs)[source] ?? {};
    const text = textOf(kind, project, defined);
    if (text === '') continue;
    if (service.read_only)
      throw new CliError(
        `cannot create ${kind} "${defined.name ?? ''}" in read-only service ${service.name}: \`file\` is the sole supported option`,
      );
    const root = isSecret ? '/run/secrets/' : '/';
    const { target = source } = use;
    const isWhole = target.startsWith('/') || (!isSecret && use.target !== undefined);
    yield* copyIn(id, isWhole ? target : root + target, text, use);
  }
}

function textOf(kind: FileKind, { environment }: Project, defined: FileObjectConfig): string {
  if (defined.content) return defined.content;
  if (!defined.environment) return '';
  const value = environment[defined.environment];
  if (value !== undefined) return value;
  throw new CliError(
    `environment variable "${defined.environment}" required by ${kind} "${defined.name ?? ''}" is not set`,
  );
}

function* copyIn(id: string, path: string, text: string, use: FileReferenceConfig): Sys<void> {
  const { uid = '0', gid = '0', mode = 0o444 } = use;
  const mtimeSeconds = Math.floor((yield* sys.clock()).unixUs / 1e6);
  const owner = { uid: Number(uid), gid: Number(gid), mode, mtimeSeconds };
  const body = writeTar([{ name: path, type: 'file', ...owner, data: encodeUtf8(text) }]);
  const copyUIDGID = use.uid || use.gid ? 'true' : undefined;
  const opened = yield* open('PUT', `/containers/${id}/archive`, {
    query: { path: '/', noOverwriteDirNonDir: 'true', copyUIDGID },
    body,
  });
  yield* sys.close(opened.fd);
}
