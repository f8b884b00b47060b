/** Bake file discovery and reading, shown in the progress output as "load local bake definitions". */
import type { VertexStatus } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { newRef, type BuildxDisplay } from '../buildx/index.ts';
import { CliError } from '../errors.ts';
import { errnoText } from '../files.ts';
import {
  parseHcl,
  parseHclJson,
  type Body,
  type SourceText,
  type Surroundings,
} from './hcl/index.ts';
import { readCompose } from './read-compose.ts';
import { mergedTargets, readHcl, type BakeConfig } from './read-hcl.ts';

const COMPOSE = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const DEFAULT = [
  ...COMPOSE,
  'docker-bake.json',
  'docker-bake.hcl',
  'docker-bake.override.json',
  'docker-bake.override.hcl',
];

export function* readBakeFiles(
  names: readonly string[],
  from: string,
  display: BuildxDisplay,
): Sys<SourceText[]> {
  const { unixUs: started } = yield* sys.clock();
  const digest = `sha256:${yield* newRef()}`;
  const name = `[internal] load local bake definitions${from}`;
  const vertex = { digest, inputs: [], name, cached: false, error: '', started };
  display.update({ vertexes: [vertex], statuses: [], logs: [] }, started);
  const files: SourceText[] = [];
  const statuses: VertexStatus[] = [];
  let failure: CliError | undefined;
  for (const file of names.length === 0 ? DEFAULT : names) {
    const data = yield* sys.attempt(sys.readInput(file, { isHeld: true }));
    if (data instanceof SysError && names.length === 0 && data.errno === 'ENOENT') continue;
    const { unixUs: completed } = yield* sys.clock();
    const size = data instanceof SysError ? 0 : data.length;
    const id = `reading ${file === '-' ? 'from stdin' : file}`;
    const sizes = { total: file === '-' ? 0 : size, current: size };
    statuses.push({ id, vertex: digest, ...sizes, timestamp: completed, started, completed });
    if (data instanceof SysError) {
      failure = new CliError(`open ${file}: ${errnoText(data)}`);
      break;
    }
    files.push({ name: file, text: decodeUtf8(data) });
  }
  const { unixUs: completed } = yield* sys.clock();
  display.update({ vertexes: [{ ...vertex, completed }], statuses, logs: [] }, completed);
  yield* display.show(false);
  if (failure) throw failure;
  if (files.length === 0) throw new CliError("couldn't find a bake definition");
  return files;
}

const isCompose = ({ name }: SourceText) => /\.ya?ml$/i.test(name);

function bodyOf(source: SourceText): Body {
  const isJson =
    source.name.endsWith('.json') || (/^\s*\{/.test(source.text) && !source.name.endsWith('.hcl'));
  return isJson ? parseHclJson(source) : parseHcl(source);
}

export function* readConfig(files: readonly SourceText[], around: Surroundings): Sys<BakeConfig> {
  const composed = files.filter(isCompose).map(({ name }) => name);
  const below: BakeConfig =
    composed.length === 0
      ? { groups: [], targets: [], variables: [] }
      : yield* readCompose(composed, around.env);
  const bodies = files.filter((file) => !isCompose(file)).map(bodyOf);
  const above = readHcl(bodies, around);
  const groups = new Map([...below.groups, ...above.groups].map((group) => [group.name, group]));
  return {
    groups: [...groups.values()],
    targets: mergedTargets([...below.targets, ...above.targets]),
    variables: above.variables,
  };
}
