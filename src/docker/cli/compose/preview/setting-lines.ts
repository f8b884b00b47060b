/**
 * Source locations of service settings. The search covers every place that Compose takes a setting from: the
 * Compose files (last one first), extended services, YAML anchors and env files.
 */
import type { FileLocation } from '../../../../api/index.ts';
import {
  YamlDocuments,
  YamlError,
  dirOf,
  joinPath,
  type YamlNode,
} from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { yamlText } from '../index.ts';
import { CliError } from '../../errors.ts';

/** Maximum number of Compose files to search for the line that defines a setting. */
const FILES_MAX = 50;

interface ProjectFile {
  readonly path: string;
  readonly documents: readonly YamlNode[];
}

interface Found extends FileLocation {
  readonly node: YamlNode;
  /** Number of keys in the setting's path that were found in the file. */
  readonly depth: number;
}

const behindAlias = (node: YamlNode): YamlNode => node.target ?? node;

/** Returns a key's value node and the key's line. */
function child(parent: YamlNode, key: string): { node: YamlNode; line: number } | undefined {
  const { kind, content } = behindAlias(parent);
  if (kind === 'sequence') return listed(content, key);
  if (kind !== 'mapping') return undefined;
  for (let at = 0; at < content.length; at += 2)
    if (content[at]!.value === key) return { node: content[at + 1]!, line: content[at]!.line };
  for (let at = 0; at < content.length; at += 2) {
    if (content[at]!.value !== '<<') continue;
    const merged = behindAlias(content[at + 1]!);
    for (const source of merged.kind === 'sequence' ? merged.content : [merged]) {
      const found = behindAlias(source).kind === 'mapping' ? child(source, key) : undefined;
      if (found) return found;
    }
  }
  return undefined;
}

/** Finds a list item by index (the key `#2`) or by name. The key `TAG` matches the items `TAG` and `TAG=1`. */
function listed(content: readonly YamlNode[], key: string) {
  const node = key.startsWith('#')
    ? content[Number(key.slice(1))]
    : content.find(({ value }) => value === key || value.startsWith(`${key}=`));
  return node && { node, line: node.line };
}

function follow(file: ProjectFile, keys: readonly string[]): Found | undefined {
  let best: Found | undefined;
  for (const document of file.documents) {
    let node = document;
    for (const [at, key] of keys.entries()) {
      const next = child(node, key);
      if (!next) break;
      ({ node } = next);
      const depth = at + 1;
      if (depth >= (best?.depth ?? 1)) best = { file: file.path, line: next.line, node, depth };
    }
  }
  return best;
}

const textsIn = (node: YamlNode | undefined): string[] => {
  if (!node) return [];
  const { kind, value, content } = behindAlias(node);
  return kind === 'scalar' ? [value] : kind === 'sequence' ? content.flatMap(textsIn) : [];
};

/** Splits a file into lines. Returns an empty list if Compose would reject the file's encoding. */
function linesOf(bytes: Uint8Array): readonly string[] {
  try {
    return yamlText(bytes).split('\n');
  } catch (error) {
    if (error instanceof CliError) return [];
    throw error;
  }
}

/**
 * Finds the source lines of settings. Use it only on files that Compose has loaded successfully, because it
 * assumes that no YAML anchor contains itself.
 */
export class SettingLines {
  private readonly envFiles: readonly string[];
  private readonly files: ProjectFile[] = [];
  private readonly texts = new Map<string, readonly string[]>();

  /** `envFiles` provide variables for the Compose files. If there are none, the `.env` next to them is used. */
  constructor(envFiles: readonly string[]) {
    this.envFiles = envFiles;
  }

  /** Reads the Compose files and the files that they include. */
  *read(paths: readonly string[]): Sys<void> {
    for (const path of paths) yield* this.file(path);
    // Included files are appended to the list, so this loop reads their includes too.
    for (let at = 0; at < this.files.length; at++)
      for (const document of this.files[at]!.documents) {
        const includes = child(document, 'include')?.node;
        for (const item of includes ? behindAlias(includes).content : []) {
          const names = item.kind === 'scalar' ? [item.value] : textsIn(child(item, 'path')?.node);
          for (const name of names) yield* this.file(this.beside(this.files[at]!.path, name));
        }
      }
  }

  private beside = (file: string, name: string): string =>
    name.startsWith('/') ? name : joinPath(dirOf(file), name);

  private *lines(path: string): Sys<readonly string[]> {
    const known = this.texts.get(path);
    if (known) return known;
    const bytes = yield* sys.attempt(sys.readFile(path));
    const lines = bytes instanceof SysError ? [] : linesOf(bytes);
    this.texts.set(path, lines);
    return lines;
  }

  private *file(path: string): Sys<ProjectFile | undefined> {
    const known = this.files.find((file) => file.path === path);
    if (known || this.files.length >= FILES_MAX) return known;
    const documents: YamlNode[] = [];
    const rest = new YamlDocuments((yield* this.lines(path)).join('\n'));
    try {
      for (let next = rest.next(); next; next = rest.next()) documents.push(next);
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
    }
    const file = { path, documents };
    this.files.push(file);
    return file;
  }

  /** Returns the location of a setting, or that of its parent if the setting itself is not found. */
  *find(service: string, path: readonly string[]): Sys<Found | undefined> {
    let best: Found | undefined;
    let name = service;
    let files: readonly ProjectFile[] = this.files.toReversed();
    for (let step = 0; step < FILES_MAX; step++) {
      const keys = ['services', name, ...path];
      for (const file of files) {
        const found = follow(file, keys);
        if (found && found.depth > (best?.depth ?? 1)) best = found;
      }
      if (best?.depth === keys.length) return best;
      const base = files.map(
        (file) => [file, follow(file, ['services', name, 'extends'])] as const,
      );
      const [from, extended] = base.find(([, found]) => found?.depth === 3) ?? [];
      if (!from || !extended) break;
      const other = textsIn(child(extended.node, 'file')?.node)[0];
      [name = ''] = textsIn(child(extended.node, 'service')?.node ?? extended.node);
      const file = other === undefined ? from : yield* this.file(this.beside(from.path, other));
      files = file ? [file] : [];
    }
    return path[0] === 'environment' && path.length === 2
      ? ((yield* this.inEnvFile(service, path[1]!)) ?? best)
      : best;
  }

  private *inEnvFile(service: string, name: string): Sys<Found | undefined> {
    const named = yield* this.find(service, ['env_file']);
    if (named?.depth !== 3) return undefined;
    const items = behindAlias(named.node).kind === 'sequence' ? named.node.content : [named.node];
    const paths = items.flatMap((item) => textsIn(child(item, 'path')?.node ?? item));
    for (const path of paths.toReversed()) {
      const place = yield* this.variable(name, [this.beside(named.file, path)]);
      if (place) return { ...place, node: named.node, depth: 4 };
    }
    return undefined;
  }

  /** Finds where a file sets a variable. */
  private *variable(name: string, files = this.envFiles): Sys<FileLocation | undefined> {
    const nameIn = (line: string) => /^\s*(?:export\s+)?([^\s=:]+)\s*[=:]/.exec(line)?.[1];
    for (const file of files.toReversed()) {
      const at = (yield* this.lines(file)).findLastIndex((line) => nameIn(line) === name);
      if (at >= 0) return { file, line: at + 1 };
    }
    return undefined;
  }

  /** Returns the variables that a setting's value uses, if an env file defines them, with their locations. */
  *variablesIn(found: Found): Sys<{ readonly name: string; readonly place: FileLocation }[]> {
    const variables: { name: string; place: FileLocation }[] = [];
    for (const text of textsIn(found.node))
      for (const [, name = ''] of text.matchAll(/(?<!\$)\$\{?([A-Za-z_]\w*)/g)) {
        const place = yield* this.variable(name);
        if (place && !variables.some((known) => known.name === name))
          variables.push({ name, place });
      }
    return variables;
  }
}
