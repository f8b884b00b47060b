/** The file and line that a container's setting comes from. */
import type { EvidenceOf } from '../../api/index.ts';
import { YamlDocuments, YamlError, joinPath, type YamlNode } from '../../lib/go-compat/index.ts';
import { shortTag } from '../cluster/names.ts';
import type { Edit } from './chain.ts';
import type { Inquiry, Inspected } from './inquiry.ts';
import { commandLine, inFolder, projectOf } from './recreate.ts';

/** A line of a file on a node. */
export interface Place {
  readonly node: string;
  readonly path: string;
  readonly line: number;
  readonly text: string;
}

export type Setting =
  /** A variable, in the Compose file, an env file or the Dockerfile. */
  | { readonly env: string }
  /** A key of the Compose service, such as `healthcheck.test`, or the line below it that contains `text`. */
  | { readonly key: string; readonly text?: string }
  /** The last such Dockerfile instruction. */
  | { readonly instruction: string; readonly text?: string }
  /** Text in the Compose service, a bind-mounted file or the Dockerfile. */
  | { readonly text: string };

export const rewrite = ({ node, path, line, text }: Place, ...after: string[]): Edit => ({
  node,
  path,
  line,
  before: [text],
  after,
});

export const replaceIn = (place: Place, from: string | RegExp, to: string): Edit =>
  rewrite(
    place,
    place.text.replace(from, () => to),
  );

export const resolvePath = (folder: string, path: string): string =>
  path.startsWith('/') ? joinPath(path) : joinPath(folder, path);

export async function linesOf(q: Inquiry, node: string, path: string): Promise<Place[]> {
  const lines = (await q.file(node, path))?.split('\n') ?? [];
  return lines.map((text, index) => ({ node, path, line: index + 1, text }));
}

export async function findSetting(
  q: Inquiry,
  container: Inspected,
  setting: Setting,
): Promise<Place | undefined> {
  if ('env' in setting) return findVariable(q, container, setting.env);
  const has = ({ text }: Place) => !/^\s*#/.test(text) && text.includes(setting.text ?? '');
  if ('key' in setting) return (await serviceKey(q, container, setting.key))?.lines.find(has);
  const dockerfile = await dockerfileOf(q, container);
  if ('instruction' in setting)
    return dockerfile.findLast(
      (place) => instructionOf(place) === setting.instruction && has(place),
    );
  const service = (await serviceKey(q, container, ''))?.lines ?? [];
  return (
    service.find(has) ?? (await mountedLines(q, container)).find(has) ?? dockerfile.findLast(has)
  );
}

export const instructionOf = ({ text }: Place): string =>
  text.trim().replace(/\s.*/s, '').toUpperCase();

/** Limits on the search in a bind-mounted directory. */
const MAX_FILES = 20;
const MAX_FILE_BYTES = 100_000;

async function mountedLines(q: Inquiry, { node, Mounts }: Inspected): Promise<Place[]> {
  const paths: string[] = [];
  for (const { Source } of Mounts.filter(({ Type }) => Type === 'bind')) {
    const entries = await q.folder(node, Source);
    const files = entries?.filter(({ type, size }) => type === 'file' && size < MAX_FILE_BYTES);
    paths.push(...(files?.slice(0, MAX_FILES).map(({ name }) => `${Source}/${name}`) ?? [Source]));
  }
  return (await Promise.all(paths.map((path) => linesOf(q, node, path)))).flat();
}

async function findVariable(q: Inquiry, container: Inspected, name: string) {
  const defines = (variable: string) => (place: Place) =>
    /^[\s"'-]*(?:export )?([\w.]+)/.exec(place.text)?.[1] === variable;
  const mentions = ({ text }: Place) => text.split(/[^\w.]+/).includes(name);
  const { folder = '/', envFiles = [] } = projectOf(container) ?? {};
  const inFiles = async (paths: readonly string[], variable: string) => {
    const files = paths.map((path) => linesOf(q, container.node, resolvePath(folder, path)));
    return (await Promise.all(files)).flat().findLast(defines(variable));
  };
  const listed = (await serviceKey(q, container, 'environment'))?.lines ?? [];
  const own = listed.find(defines(name)) ?? listed.find(mentions);
  if (own) {
    const variable = /[:=]\s*["']?\$\{?(\w+)(?:[:?-][^}]*)?\}?["']?\s*$/.exec(own.text)?.[1];
    return (
      (variable && (await inFiles(envFiles.length > 0 ? envFiles : ['.env'], variable))) || own
    );
  }
  const files = (await serviceKey(q, container, 'env_file'))?.value;
  const inFile =
    files &&
    (await inFiles(
      scalarsOf(files).map(({ value }) => value),
      name,
    ));
  if (inFile) return inFile;
  const entry = container.Config.Env?.find((each) => each.startsWith(`${name}=`));
  const image = await q.image(container.node, container.Image);
  if (!entry || !image?.Config?.Env?.includes(entry)) return undefined;
  const dockerfile = await dockerfileOf(q, container);
  return dockerfile.findLast((place) => instructionOf(place) === 'ENV' && mentions(place));
}

/** The paths of a build, and the command line that started it. */
export async function buildOf(
  q: Inquiry,
  node: string,
  { cause, at, fact }: EvidenceOf<'image-built' | 'build-failed'>,
) {
  const starts = (await q.evidenceOf(node, 'build-started')).filter(
    (each) => each.cause === cause && each.firstAt <= at,
  );
  const start = starts.findLast((each) => shortTag(each.fact.tags) === shortTag(fact.tags));
  if (!start?.fact.client || start.container) return undefined;
  const { cwd, argv, unixUs } = start.fact.client;
  const context = resolvePath(cwd, start.fact.context);
  const path = start.fact.dockerfile
    ? resolvePath(cwd, start.fact.dockerfile)
    : `${context}/Dockerfile`;
  const command = inFolder(cwd, commandLine(argv));
  // Stdin and URLs aren't directories on the node.
  const isLocal = !/^(-$|\w+:\/\/|git@)/.test(start.fact.context);
  const isPiped = start.fact.context === '-';
  return {
    context,
    isLocal,
    isPiped,
    isLegacy: fact.kind === 'image-built' && fact.builder === 'classic',
    path,
    command,
    unixUs,
    dockerfile: await linesOf(q, node, path),
  };
}

export type Build = NonNullable<Awaited<ReturnType<typeof buildOf>>>;

/** The build that made a container's image. */
export async function buildOfImage(q: Inquiry, { node, Image }: Inspected) {
  const built = (await q.evidenceOf(node, 'image-built')).findLast(
    ({ fact }) => fact.image === Image,
  );
  const build = built && (await buildOf(q, node, built));
  return build && { ...build, files: built.fact.files };
}

export async function dockerfileOf(q: Inquiry, container: Inspected): Promise<Place[]> {
  const build = await buildOfImage(q, container);
  if (build) return build.dockerfile;
  const value = async (key: string) => (await serviceKey(q, container, key))?.value.value;
  const context = (await value('build.context')) ?? (await value('build'));
  const project = projectOf(container);
  if (context === undefined || !project) return [];
  const folder = resolvePath(project.folder, context);
  return linesOf(
    q,
    container.node,
    resolvePath(folder, (await value('build.dockerfile')) ?? 'Dockerfile'),
  );
}

const scalarsOf = (node: YamlNode): YamlNode[] =>
  node.kind === 'scalar' ? [node] : node.content.flatMap(scalarsOf);

/** A key of a container's Compose service, in the last file that has it. The empty key is the service. */
export async function serviceKey(q: Inquiry, container: Inspected, key: string) {
  const project = projectOf(container);
  if (!project) return undefined;
  const keys = ['services', project.service, ...key.split('.').filter(Boolean)];
  for (const path of project.files.toReversed()) {
    const found = yamlKey(await linesOf(q, container.node, path), keys);
    if (found) return found;
  }
  return undefined;
}

export const indentOf = ({ text }: Place): string => text.replace(/\S.*/s, '');

/** The value of a nested key in a YAML file, and its lines, starting with the key's own. */
export function yamlKey(file: readonly Place[], keys: readonly string[]) {
  let value: YamlNode | undefined;
  try {
    value = new YamlDocuments(file.map(({ text }) => text).join('\n')).next();
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
  }
  let first = 1;
  for (const key of keys) {
    const content = (value?.target ?? value)?.content ?? [];
    const index = content.findIndex((each, at) => at % 2 === 0 && each.value === key);
    if (index < 0) return undefined;
    value = content[index + 1];
    first = value?.target?.line ?? content[index]?.line ?? first;
  }
  const head = file[first - 1];
  if (!value || !head) return undefined;
  let last = scalarsOf(value).findLast((each) => each.value !== '')?.line ?? first;
  const isInside = (place: Place | undefined) =>
    place && indentOf(place).length > indentOf(head).length;
  while (isInside(file[last])) last++;
  return { value, lines: file.slice(first - 1, last) };
}
