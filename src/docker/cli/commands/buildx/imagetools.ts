/** `docker buildx imagetools` (docker/buildx `commands/imagetools`): works on images directly in registries. */
import { withoutDigest } from '../../../../api/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { goQuote, tabulate } from '../../../../lib/go-compat/index.ts';
import {
  combined,
  findManifest,
  pushManifest,
  type FoundManifest,
  type ManifestEntry,
} from '../../buildx/manifests.ts';
import { parseTemplate } from '../../buildx/manifest-template.ts';
import { anyArgs, exactly, type Group } from '../../command.ts';
import { CliError, notSimulated } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { err, out } from '../../invocation.ts';
import { GROUP_FLAGS, buildxCommand } from './flags.ts';
import { BUILDS_INDEXES } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

const platformOf = ({ platform }: ManifestEntry) =>
  platform
    ? [platform.os, platform.architecture, platform.variant ?? ''].filter((p) => p !== '').join('/')
    : '';

const inspect = buildxCommand({
  name: 'inspect',
  usage: '[OPTIONS] NAME',
  summary: 'Show details of an image in the registry',
  flags: [
    { name: 'format', type: 'string', help: 'Format the output using the given Go template' },
    { name: 'raw', type: 'bool', help: 'Show original, unformatted JSON manifest' },
  ],
  args: exactly(1),
  *run({ name, flags, env }) {
    const format = flags.text('format');
    if (format !== '' && flags.bool('raw'))
      throw new CliError('format and raw cannot be used together');
    const found = yield* findManifest(env, name);
    if (flags.bool('raw')) return yield* out(found.text);
    if (format === '' || format.startsWith('{{.Manifest}}')) return yield* out(described(found));
    yield* out(parseTemplate(format)(found, name));
  },
});

function described({ name, type, digest, entries }: FoundManifest): string {
  const head = tabulate(`Name:\t${name}\nMediaType:\t${type}\nDigest:\t${digest}\n`, 0, 1);
  if (!entries) return head;
  const repository = withoutDigest(name);
  const parts = entries.map((entry) => {
    const lines = [`  Name:\t${repository}@${entry.digest}`, `  MediaType:\t${entry.mediaType}`];
    if (entry.platform) lines.push(`  Platform:\t${platformOf(entry)}`);
    const notes = Object.entries(entry.annotations ?? {}).map(
      ([key, value]) => `    ${key}:\t${value}\n`,
    );
    if (notes.length > 0) lines.push('  Annotations:\t');
    return `${lines.join('\n')}\n${tabulate(notes.sort().join(''), 0, 1)}`;
  });

  const gap = ' '.repeat(inRelease(BUILDS_INDEXES) ? 'MediaType: '.length : 1);
  return `${head}${gap}\nManifests: \n${tabulate(parts.join('\t\n'), 0, 1)}`;
}

const create = buildxCommand({
  name: 'create',
  usage: '[OPTIONS] [SOURCE...]',
  summary: 'Create a new image based on source images',
  flags: [
    { name: 'annotation', type: 'stringArray', help: 'Add annotation to the image' },
    { name: 'append', type: 'bool', help: 'Append to existing manifest' },
    { name: 'dry-run', type: 'bool', help: 'Show final image instead of pushing' },
    { name: 'file', short: 'f', type: 'stringArray', help: 'Read source descriptor from file' },
    {
      name: 'platform',
      short: 'p',
      type: 'stringArray',
      help: 'Filter specified platforms of target image',
    },
    {
      name: 'prefer-index',
      type: 'bool',
      help: 'When only a single source is specified, prefer outputting an image index or manifest list instead of performing a carbon copy (default true)',
      preset: 'true',
    },
    {
      name: 'progress',
      type: 'string',
      help: 'Set type of progress output ("auto", "none", "plain", "rawjson", "tty"). Use plain to show container output (default "auto")',
      preset: 'auto',
    },
    { name: 'tag', short: 't', type: 'stringArray', help: 'Set reference for new image' },
  ],
  args: anyArgs,
  *run({ args, flags, env }) {
    const files = flags.list('file');
    const tags = flags.list('tag');
    const isDry = flags.bool('dry-run');
    if (args.length === 0 && files.length === 0) throw new CliError('no sources specified');
    if (!isDry && tags.length === 0)
      throw new CliError("can't push with no tags specified, please set --tag or --dry-run");
    if (flags.list('annotation').length > 0) throw notSimulated('annotations on an image index');
    const names = [...(yield* readSources(files)), ...args];
    if (flags.bool('append') && tags.length > 0) names.unshift(tags[0]!);
    const sources: FoundManifest[] = [];
    for (const name of names) sources.push(yield* findManifest(env, name));
    const wanted = flags.list('platform').flatMap((text) => text.split(','));
    const result = combined(
      sources,
      flags.bool('prefer-index'),
      (entry) => wanted.length === 0 || wanted.includes(platformOf(entry)),
    );
    if (isDry) return yield* out(`${result.text}\n`);
    const isQuiet = flags.text('progress') === 'none';
    for (const [i, tag] of tags.entries()) {
      const pushed = yield* pushManifest(env, tag, result, sources);
      if (isQuiet) continue;
      const copies = pushed.copied.map(
        ({ digest, from }) => `#${i + 1} 0.000 copying ${digest} from ${from} to ${pushed.name}\n`,
      );
      const last = `#${i + 1} 0.000 pushing ${pushed.digest} to ${pushed.name}\n`;
      const head = `${i === 0 ? '' : '\n'}#${i + 1} [internal] pushing ${pushed.name}\n`;
      yield* err(`${head}${copies.join('')}${last}#${i + 1} DONE 0.0s\n`);
    }
  },
});

/** Reads the source image names from the `--file` arguments. JSON descriptors are not simulated. */
function* readSources(files: readonly string[]): Sys<string[]> {
  const names: string[] = [];
  for (const file of files) {
    const data = yield* sys.attempt(sys.readFile(file));
    if (data instanceof SysError) throw new CliError(`open ${file}: ${errnoText(data)}`);
    const text = decodeUtf8(data).trim();
    if (text.startsWith('{')) throw notSimulated(`the descriptor in ${goQuote(file)}`);
    names.push(text);
  }
  return names;
}

export const buildxImagetools: Group = {
  kind: 'group',
  name: 'imagetools',
  summary: 'Commands to work on images in registry',
  flags: GROUP_FLAGS,
  commands: [create, inspect],
};
