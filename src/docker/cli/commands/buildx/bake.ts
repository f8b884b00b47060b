/** `docker buildx bake` (docker/buildx `commands/bake.go`). */
import { showLocation } from '../../../../api/index.ts';
import { encodeUtf8 } from '../../../../lib/base/index.ts';
import { formatTime, goQuote, splitCsv } from '../../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import {
  HclError,
  bakingJson,
  checkRights,
  choose,
  parseAllowed,
  readBakeFiles,
  readConfig,
  specOf,
  targetList,
  textOf,
  variableList,
  withPaths,
  type Baking,
  type Fields,
} from '../../bake/index.ts';
import {
  BuildxDisplay,
  build,
  chooseBuilder,
  displayOptions,
  inWords,
  metadataRecord,
  parseCall,
  rememberContext,
  showAnswer,
  type Built,
} from '../../buildx/index.ts';
import { anyArgs, type Flag } from '../../command.ts';
import { CliError, notSimulated } from '../../errors.ts';
import { err, line, out, type Invocation } from '../../invocation.ts';
import { BUILD_COMMON, buildxCommand } from './flags.ts';

const FLAGS: readonly Flag[] = [
  { name: 'allow', type: 'stringArray', help: 'Allow build to access specified resources' },
  { name: 'file', short: 'f', type: 'stringArray', help: 'Build definition file' },
  { name: 'list', type: 'string', help: 'List targets or variables' },
  {
    name: 'load',
    type: 'bool',
    help: 'Shorthand for "--set=*.output=type=docker". Conditional.',
  },
  { name: 'print', type: 'bool', help: 'Print the options without building' },
  {
    name: 'provenance',
    type: 'string',
    help: 'Shorthand for "--set=*.attest=type=provenance"',
  },
  { name: 'pull', type: 'bool', help: 'Always attempt to pull all referenced images' },
  {
    name: 'push',
    type: 'bool',
    help: 'Shorthand for "--set=*.output=type=registry". Conditional.',
  },
  { name: 'sbom', type: 'string', help: 'Shorthand for "--set=*.attest=type=sbom"' },
  {
    name: 'set',
    type: 'stringArray',
    help: 'Override target value (e.g., "targetpattern.key=value")',
  },
];

export const buildxBake = buildxCommand({
  name: 'bake',
  usage: '[OPTIONS] [TARGET...]',
  summary: 'Build from a file',
  aliases: ['f'],
  ways: ['docker buildx bake', 'docker buildx f'],
  flags: [...FLAGS, ...BUILD_COMMON],
  args: anyArgs,
  *run(c) {
    try {
      return yield* bake(c);
    } catch (error) {
      if (!(error instanceof HclError)) throw error;
      yield* err(showLocation(error.place));
      throw new CliError(error.message);
    }
  },
});

function* bake(c: Invocation): Sys<number | void> {
  const { flags, args, env } = c;
  if (args[0] !== undefined && /^(https?|git|ssh):\/\/|^github\.com\/|^git@/.test(args[0]))
    throw notSimulated('remote Bake definitions');
  const allowed = parseAllowed(flags.list('allow'));
  const list = flags.text('list');
  const onlyPrints = flags.bool('print');
  if (onlyPrints && list !== '') throw new CliError('--print and --list are mutually exclusive');
  const builder = onlyPrints || list !== '' ? '' : yield* chooseBuilder(c);
  const display = yield* BuildxDisplay.open(displayOptions(c), builder);
  const given = flags.list<string>('file');
  const fromEnv = (env['BUILDX_BAKE_FILE'] ?? '').split(env['BUILDX_BAKE_PATH_SEPARATOR'] || ':');
  const named = fromEnv.map((name) => name.trim()).filter((name) => name !== '');
  const files =
    given.length > 0 || named.length === 0
      ? yield* readBakeFiles(given, '', display)
      : yield* readBakeFiles(named, ' from BUILDX_BAKE_FILE env', display);
  const bare = flags.list('var').find((text) => !/^[^=]+=/.test(text));
  if (bare !== undefined)
    throw new CliError(`invalid variable ${goQuote(bare)}, expected key=value`);
  const { unixUs } = yield* sys.clock();
  const config = yield* readConfig(files, {
    env: { ...env, ...flags.map('var') },
    builtIn: { BAKE_CMD_CONTEXT: 'cwd://', BAKE_LOCAL_PLATFORM: 'linux/amd64' },
    now: formatTime(unixUs).replace(/\.\d+/, ''),
  });
  if (list !== '') {
    const { type, isJson } = parseList(list);
    yield* display.show(true);
    const isTargets = type === 'targets';
    yield* out(isTargets ? targetList(config, isJson) : variableList(config.variables, isJson));
    return;
  }
  const wanted = args.length > 0 ? args : ['default'];
  const chosen = choose(config, wanted, overridesOf(c), env);
  const targets = new Map(
    [...chosen.targets].map(([name, fields]) => [name, withPaths(withEpoch(fields, env))]),
  );
  const baking: Baking = { ...chosen, targets };
  if (onlyPrints) {
    yield* display.show(true);
    yield* line(bakingJson(baking));
    return;
  }
  const rest = args.join(' ');
  yield* checkRights(targets.values(), allowed, ['docker buildx bake', rest], env);
  return yield* buildAll(c, targets, display, builder);
}

function withEpoch(fields: Fields, env: Readonly<Record<string, string>>): Fields {
  const epoch = env['SOURCE_DATE_EPOCH'];
  if (!epoch) return fields;
  const args = (fields.get('args') ?? new Map()) as ReadonlyMap<string, string>;
  return new Map(fields).set('args', new Map([['SOURCE_DATE_EPOCH', epoch], ...args]));
}

function overridesOf({ flags }: Invocation): string[] {
  const overrides = [...flags.list<string>('set')];
  if (flags.bool('push')) overrides.push('*.push=true');
  if (flags.bool('load')) overrides.push('*.load=true');
  const call = parseCall(flags).name;
  if (call !== '') overrides.push(`*.call=${call}`);
  for (const name of ['no-cache', 'pull'])
    if (flags.changed(name)) overrides.push(`*.${name}=${flags.bool(name)}`);
  for (const name of ['sbom', 'provenance']) {
    const value = flags.text(name);
    const words = ['true', '1'].includes(value)
      ? ''
      : `,${['false', '0'].includes(value) ? 'disabled=true' : value}`;
    if (value !== '') overrides.push(`*.attest=type=${name}${words}`);
  }
  return overrides;
}

function parseList(text: string): { readonly type: string; readonly isJson: boolean } {
  const fields = splitCsv(text);
  if (typeof fields === 'string') throw new CliError(fields);
  const isPlain = fields.length === 1 && !text.startsWith('type=');
  let type = isPlain ? text : '';
  let format = 'table';
  for (const field of isPlain ? [] : fields) {
    const [, key = '', value = ''] = /^([^=]*)=(.*)$/.exec(field) ?? [];
    if (!field.includes('=')) throw new CliError(`invalid value ${field}`);
    if (key === 'type') type = value;
    else if (key === 'format') format = value;
    else throw new CliError(`unexpected key '${key}' in '${field}'`);
  }
  if (!['targets', 'variables'].includes(type))
    throw new CliError(`invalid list type ${goQuote(type)}`);
  if (!['table', 'json'].includes(format))
    throw new CliError(`invalid list format ${goQuote(format)}`);
  return { type, isJson: format === 'json' };
}

/** Builds the targets sequentially, on one display. */
function* buildAll(
  c: Invocation,
  targets: ReadonlyMap<string, Fields>,
  opened: BuildxDisplay,
  builder: string,
): Sys<number> {
  const { flags, env } = c;
  const hasOwnBuilder = builder !== c.client.context;
  const specs = [...targets].map(
    ([name, fields]) => [name, { ...specOf(fields), hasOwnBuilder }] as const,
  );
  const built = new Map<string, Built<BuildxDisplay>>();
  let display = opened;
  for (const [at, [name, spec]] of specs.entries()) {
    const isAlone = specs.length === 1;
    display.prefix = isAlone ? '' : name;
    const isLast = at === specs.length - 1;
    const words = isAlone ? '' : `target ${name}: `;
    const one = yield* inWords(words, build(spec, env, display, isLast));
    ({ display } = one);
    built.set(name, one);
    yield* rememberContext(env, builder, one.ref, spec);
  }
  const metadata = flags.text('metadata-file');
  if (metadata !== '') {
    const records = [...built].map(([name, one]) => [name, metadataRecord(one, c.client.context)]);
    const text = JSON.stringify(Object.fromEntries(records), null, 2);
    yield* sys.writeFile(metadata, encodeUtf8(text));
  }
  return yield* answers(c, targets, built);
}

/**
 * Prints the results for targets that ran a query (`--call`, such as `check` or `outline`) instead of a
 * build.
 */
function* answers(
  { flags }: Invocation,
  targets: ReadonlyMap<string, Fields>,
  built: ReadonlyMap<string, Built>,
): Sys<number> {
  const call = parseCall(flags);
  const asked = [...built].filter(([name]) => specOf(targets.get(name)!).call !== '');
  if (asked.length > 0 && call.isJson)
    throw notSimulated('JSON output of --call for several targets');
  let code = 0;
  for (const [at, [name, { response, prepared }]] of asked.entries()) {
    if (at > 0) yield* line('');
    yield* line(name);
    const description = textOf(targets.get(name)!, 'description');
    if (description !== '') yield* line(description);
    yield* line('');
    const own = { ...call, name: specOf(targets.get(name)!).call };
    code ||= yield* showAnswer(own, response, prepared.shownFile);
  }
  return code;
}
