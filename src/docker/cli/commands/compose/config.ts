/** `docker compose config` (docker/compose: cmd/compose/config.go). */
import {
  isReferenceError,
  parseReference,
  withDefaultTag,
  fullName,
} from '../../../../api/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { get } from '../../client.ts';
import { CONFIG_LISTS, configText } from '../../compose/index.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { out } from '../../invocation.ts';
import { registryAuth } from '../../registry-auth.ts';
import { composeCommand } from './define.ts';

const bool = (name: string, help: string) => ({ name, type: 'bool', help }) as const;

export const composeConfig = composeCommand({
  name: 'config',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Parse, resolve and render compose file in canonical format',
  completes: ['compose-service'],
  flags: [
    bool('environment', 'Print environment used for interpolation.'),
    { name: 'format', type: 'string', help: 'Format the output. Values: [yaml | json]' },
    { name: 'hash', type: 'string', help: 'Print the service config hash, one per line.' },
    bool('images', 'Print the image names, one per line.'),
    bool('lock-image-digests', 'Produces an override file with image digests'),
    bool('models', 'Print the model names, one per line.'),
    bool('networks', 'Print the network names, one per line.'),
    bool(
      'no-consistency',
      "Don't check model consistency - warning: may produce invalid Compose output",
    ),
    bool('no-env-resolution', "Don't resolve service env files"),
    bool('no-interpolate', "Don't interpolate environment variables"),
    bool('no-normalize', "Don't normalize compose model"),
    bool('no-path-resolution', "Don't resolve file paths"),
    { name: 'output', short: 'o', type: 'string', help: 'Save to file (default to stdout)' },
    bool('profiles', 'Print the profile names, one per line.'),
    {
      ...bool('quiet', "Only validate the configuration, don't print anything"),
      short: 'q',
    },
    bool('resolve-image-digests', 'Pin image tags to digests'),
    bool('services', 'Print the service names, one per line.'),
    bool('variables', 'Print model variables and default values.'),
    bool('volumes', 'Print the volume names, one per line.'),
  ],
  *run(session) {
    const { flags, args, env } = session;
    const locksDigests = flags.bool('lock-image-digests');
    const isPinned = locksDigests || flags.bool('resolve-image-digests');
    const isAsked = (name: string) =>
      name === 'hash' ? flags.text(name) !== '' : flags.bool(name);
    const list = CONFIG_LISTS.find(isAsked);
    const text = yield* configText(session.projectOptions(args), {
      list,
      hash: flags.text('hash'),
      format: flags.text('format'),
      steps: {
        interpolates: !flags.bool('no-interpolate'),
        normalizes: !flags.bool('no-normalize') && !session.root.bool('compatibility'),
        resolvesPaths: !flags.bool('no-path-resolution'),
        checks: !flags.bool('no-consistency'),
      },
      keepsEnvFiles: flags.bool('no-env-resolution'),
      locksDigests,
      separator: session.separator,
      pin: isPinned ? (image) => pinned(image, env) : undefined,
    });
    const path = flags.text('output');
    // Real Compose prints lists such as `--services` through a different code path, which `--quiet` does not
    // suppress.
    if (flags.bool('quiet') && (list === undefined || list === 'environment')) return;
    if (path === '' || list !== undefined) yield* out(text);
    else yield* save(path, text);
  },
});

interface Distribution {
  readonly Descriptor: { readonly digest: string };
}

function* save(path: string, text: string): Sys<void> {
  const saved = yield* sys.attempt(sys.writeFile(path, text));
  if (saved instanceof SysError) throw new CliError(`open ${path}: ${errnoText(saved)}`);
}

/** Pins an image to its current digest in the registry. */
function* pinned(image: string, env: Readonly<Record<string, string>>): Sys<string> {
  const parsed = parseReference(image);
  if (isReferenceError(parsed)) throw new CliError(parsed.referenceError);
  const { tag, digest } = withDefaultTag(parsed);
  const name = fullName(parsed);
  if (digest !== undefined) return `${name}@${digest}`;
  const tagged = `${name}:${tag!}`;
  try {
    const headers = yield* registryAuth(env, image);
    const { Descriptor } = yield* get<Distribution>(`/distribution/${tagged}/json`, { headers });
    return `${tagged}@${Descriptor.digest}`;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`failed to resolve digest for ${tagged}: ${error.message}`);
  }
}
