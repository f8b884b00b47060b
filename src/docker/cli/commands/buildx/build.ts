/** `docker buildx build`, of which `docker build` is an alias (docker/buildx `commands/build.go`). */
import { encodeUtf8 } from '../../../../lib/base/index.ts';
import { NOTICES, isReferenceError, parseReference } from '../../../../api/index.ts';
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  BuildxDisplay,
  NO_SPEC,
  build,
  chooseBuilder,
  displayOptions,
  inWords,
  isRemoteContext,
  metadataOf,
  parseCall,
  parseOutput,
  rememberContext,
  showAnswer,
  withShorthands,
  type BuildSpec,
} from '../../buildx/index.ts';
import { exactly, type Flag } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { askBuildLimits, limitsText } from '../../limits/index.ts';
import { removeImageIdFile } from '../../image-id-file.ts';
import { line, out, warn, type Invocation } from '../../invocation.ts';
import { BUILD_COMMON, FLAG_WARNINGS, IGNORED, buildxCommand } from './flags.ts';

const FLAGS: readonly Flag[] = [
  {
    name: 'add-host',
    type: 'strings',
    help: 'Add a custom host-to-IP mapping (format: "host:ip")',
  },
  {
    name: 'allow',
    type: 'stringArray',
    help: 'Allow extra privileged entitlement (e.g., "network.host", "security.insecure", "device")',
  },
  {
    name: 'annotation',
    type: 'stringArray',
    help: 'Add annotation to the image',
    notice: 'annotations',
  },
  {
    name: 'attest',
    type: 'stringArray',
    help: 'Attestation parameters (format: "type=sbom,generator=image")',
  },
  { name: 'build-arg', type: 'stringArray', help: 'Set build-time variables' },
  {
    name: 'build-context',
    type: 'stringArray',
    help: 'Additional build contexts (e.g., name=path)',
  },
  {
    name: 'cache-from',
    type: 'stringArray',
    help: 'External cache sources (e.g., "user/app:cache", "type=local,src=path/to/dir")',
  },
  {
    name: 'cache-to',
    type: 'stringArray',
    help: 'Cache export destinations (e.g., "user/app:cache", "type=local,dest=path/to/dir")',
  },
  {
    name: 'cgroup-parent',
    type: 'string',
    help: 'Set the parent cgroup for the "RUN" instructions during build',
  },
  {
    name: 'file',
    short: 'f',
    type: 'string',
    help: 'Name of the Dockerfile (default: "PATH/Dockerfile")',
  },
  { name: 'iidfile', type: 'string', help: 'Write the image ID to a file' },
  { name: 'label', type: 'stringArray', help: 'Set metadata for an image' },
  { name: 'load', type: 'bool', help: 'Shorthand for "--output=type=docker"' },
  {
    name: 'network',
    type: 'string',
    help: 'Set the networking mode for the "RUN" instructions during build (default "default")',
    preset: 'default',
  },
  { name: 'no-cache-filter', type: 'stringArray', help: 'Do not cache specified stages' },
  {
    name: 'output',
    short: 'o',
    type: 'stringArray',
    help: 'Output destination (format: "type=local,dest=path")',
  },
  { name: 'platform', type: 'stringArray', help: 'Set target platform for build' },
  { name: 'provenance', type: 'string', help: 'Shorthand for "--attest=type=provenance"' },
  { name: 'pull', type: 'bool', help: 'Always attempt to pull all referenced images' },
  { name: 'push', type: 'bool', help: 'Shorthand for "--output=type=registry"' },
  {
    name: 'quiet',
    short: 'q',
    type: 'bool',
    help: 'Suppress the build output and print image ID on success',
  },
  { name: 'sbom', type: 'string', help: 'Shorthand for "--attest=type=sbom"' },
  {
    name: 'secret',
    type: 'stringArray',
    help: 'Secret to expose to the build (format: "id=mysecret[,src=/local/secret]")',
  },
  { name: 'shm-size', type: 'bytes', help: 'Shared memory size for build containers' },
  {
    name: 'ssh',
    type: 'stringArray',
    help: 'SSH agent socket or keys to expose to the build (format: "default|<id>[=<socket>|<key>[,<key>]]")',
  },
  {
    name: 'tag',
    short: 't',
    type: 'stringArray',
    help: 'Name and optionally a tag (format: "name:tag")',
  },
  { name: 'target', type: 'string', help: 'Set the target build stage to build' },
  { name: 'ulimit', type: 'ulimit', help: 'Ulimit options (default [])' },
  ...BUILD_COMMON,
  ...IGNORED,
];

export const buildxBuild = buildxCommand({
  name: 'build',
  usage: '[OPTIONS] PATH | URL | -',
  summary: 'Start a build',
  aliases: ['b'],
  ways: ['docker build', 'docker builder build', 'docker image build', 'docker buildx b'],
  flags: FLAGS,
  args: exactly(1),
  completes: ['file'],
  *run(c) {
    const { flags } = c;
    for (const [name, words] of Object.entries(FLAG_WARNINGS))
      if (flags.changed(name)) yield* warn(words);
    const spec = specOf(c);
    if (flags.list('allow').some((name) => name !== 'network.host'))
      yield* sys.notice('--allow', NOTICES.entitlements);
    const idFile = flags.text('iidfile');
    if (idFile !== '' && spec.outputs.some(({ type }) => type === 'local' || type === 'tar'))
      throw new CliError('local and tar exporters are incompatible with image ID file');
    if (idFile !== '') yield* removeImageIdFile(idFile, 'removing');
    const options = displayOptions(c);
    const builder = yield* chooseBuilder(c);
    const display = yield* BuildxDisplay.open(options, builder);
    const hasOwnBuilder = builder !== c.client.context;
    const built = yield* inWords(
      'failed to build: ',
      build({ ...spec, hasOwnBuilder }, c.env, display),
    );
    const { response, prepared } = built;
    yield* rememberContext(c.env, builder, built.ref, spec);
    const id = response.get('containerimage.config.digest') ?? '';
    if (options.quiet && !prepared.usesStdout) yield* line(id);
    if (idFile !== '') yield* write(idFile, id, 'writing image ID file: ');
    const metadata = flags.text('metadata-file');
    if (metadata !== '') yield* write(metadata, metadataOf(built, c.client.context), '');
    if (spec.call === '') return undefined;
    const call = parseCall(flags);
    const code = yield* showAnswer(call, response, prepared.shownFile);
    if (call.name === 'check' && !call.isJson) yield* tellLimits(spec, prepared.shownFile);
    return code;
  },
});

/** Prints the Dockerfile features in this build that the simulator does not support. */
function* tellLimits(spec: BuildSpec, shownFile: string): Sys<void> {
  if (spec.context === '-' || isRemoteContext(spec.context) || spec.dockerfile === '-') return;
  const text = limitsText((yield* askBuildLimits(spec)) ?? [], shownFile);
  if (text !== '') yield* out(`\n${text}`);
}

function* write(path: string, text: string, words: string): Sys<void> {
  const failed = yield* sys.attempt(sys.writeFile(path, encodeUtf8(text)));
  if (failed instanceof SysError) throw new CliError(`${words}open ${path}: ${errnoText(failed)}`);
}

function specOf({ flags, args, env }: Invocation): BuildSpec {
  const noCache = flags.bool('no-cache');
  const uncached = flags.list('no-cache-filter');
  const buildArgs = pairs(flags.list('build-arg'), env);
  const labels = pairs(flags.list('label'));
  const attests = [...flags.list('attest')];
  for (const name of ['provenance', 'sbom']) attests.push(...attestOf(name, flags.text(name)));
  const contexts = new Map(flags.list('build-context').map(contextOf));
  const outputs = flags
    .list('output')
    .filter((text) => text !== '')
    .map(parseOutput);
  if (noCache && uncached.length > 0)
    throw new CliError(
      'failed to build: --no-cache and --no-cache-filter cannot currently be used together',
    );
  const platforms = flags.list('platform');
  const preset = env['DOCKER_DEFAULT_PLATFORM'] ?? '';
  const ulimits = flags.list<{ Name: string; Soft: number; Hard: number }>('ulimit');
  return {
    ...NO_SPEC,
    context: args[0]!,
    dockerfile: flags.text('file'),
    contexts,
    args: buildArgs,
    labels,
    tags: flags.list('tag'),
    target: flags.text('target'),
    platforms: platforms.length > 0 || preset === '' ? platforms : [preset],
    outputs: withShorthands(outputs, flags.bool('load'), flags.bool('push')),
    cacheFrom: flags.list('cache-from'),
    cacheTo: flags.list('cache-to'),
    secrets: flags.list('secret'),
    ssh: flags.list('ssh'),
    attests,
    noCache,
    uncached,
    pull: flags.bool('pull'),
    network: flags.text('network'),
    extraHosts: flags.words('add-host'),
    ulimits: ulimits.map(({ Name, Soft, Hard }) => `${Name}=${Soft}:${Hard}`).join(','),
    shmSize: flags.number('shm-size'),
    cgroupParent: flags.text('cgroup-parent'),
    call: parseCall(flags).name,
  };
}

/** `--provenance=false` disables the attestation. */
function attestOf(type: string, value: string): string[] {
  if (value === '') return [];
  if (['true', '1'].includes(value)) return [`type=${type}`];
  return [`type=${type},${['false', '0'].includes(value) ? 'disabled=true' : value}`];
}

/**
 * Parses `NAME=VALUE` items. A variable given without a value takes its value from the client's environment,
 * if it is set there.
 */
function pairs(
  items: readonly string[],
  env?: Readonly<Record<string, string>>,
): Map<string, string> {
  const map = new Map<string, string>();
  for (const item of items) {
    const mark = item.indexOf('=');
    const key = mark < 0 ? item : item.slice(0, mark);
    if (key === '') throw new CliError(`invalid key-value pair ${goQuote(item)}: empty key`);
    const value = mark < 0 ? (env ? env[item] : '') : item.slice(mark + 1);
    if (value !== undefined) map.set(key, value);
  }
  return map;
}

function contextOf(text: string): readonly [string, string] {
  const mark = text.indexOf('=');
  if (mark < 0) throw new CliError(`invalid context value: ${text}, expected key=value`);
  const given = text.slice(0, mark);
  const reference = parseReference(given);
  if (isReferenceError(reference))
    throw new CliError(`invalid context name ${given}: ${reference.referenceError}`);
  return [given.replace(/:latest$/, ''), text.slice(mark + 1)];
}
