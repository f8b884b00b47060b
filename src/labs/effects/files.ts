/**
 * Files as facts, on a host or in a container, and the files that a command may have written.
 * Untranslated: the strings are paths.
 */
import { jsonRequest, plainImage, type ApiRequest, type LookAnswer } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { cleanPath } from '../../lib/go-compat/index.ts';
import { UNKNOWN, type Facts } from './specs.ts';
import { baseName } from '../commands/synonyms.ts';

/** A read-only request to a node. */
export type Look = (node: string, request: ApiRequest) => Promise<LookAnswer>;

const MAX_BYTES = 8192;
const TAR_HEADER = 512;
const MAX_PATHS = 8;
/** Paths whose contents change by themselves. */
const VOLATILE = /^\/($|root$|proc|sys|dev|run|var\/(lib|run))/;

/** Whether an aspect of a file is what the file says. */
export const isContents = (aspect: string): boolean => aspect === 'text' || aspect === 'meaning';

export const pathFrom = (directory: string | undefined, path: string): string =>
  cleanPath(/^[/~]/.test(path) ? path.replace(/^~/, '/root') : `${directory ?? '/root'}/${path}`);

/** A Dockerfile with each instruction on one line, in capitals, and with the short names of images. */
const plainDockerfile = (text: string) =>
  text
    .replace(/\\[ \t\r]*\n/g, '')
    .replace(/^[ \t]*[a-z]+(?=[ \t])/gim, (instruction) => instruction.trim().toUpperCase())
    .replace(
      /^FROM +(\S+)( +as\b)?/gim,
      (_, image: string, as = '') => `FROM ${plainImage(image)}${as && ' AS'}`,
    );

/** Line endings, spacing, blank lines, comments and YAML's optional quotes change nothing that a lab shows. */
export function textFacts(path: string, text: string): Facts {
  const plain = /\bDockerfile[^/]*$/.test(path) ? plainDockerfile(text) : text;
  const lines = (/\.ya?ml$/.test(path) ? text.replace(/['"]/g, '') : plain)
    .split('\n')
    .map((line) => line.trim().replace(/\s+/g, ' ').replace(/ ?, ?/g, ', '))
    .filter((line) => line !== '' && !/^#(?!!)/.test(line));
  // The order of variables matters only if one repeats or refers to another.
  const names = new Set(lines.map((line) => line.split('=')[0]));
  if (path.endsWith('.env') && names.size === lines.length && !text.includes('$')) lines.sort();
  return { text: text.length > MAX_BYTES ? UNKNOWN : lines.join('\n') };
}

/** The parser is large, so it loads only in a lab that has such a file. */
async function parsedFacts(path: string, text: string): Promise<Facts> {
  const isParsed = /\.(ya?ml|json)$/.test(path) && text.length <= MAX_BYTES;
  const parser = isParsed ? await import('./file-meaning.ts').catch(() => undefined) : undefined;
  const meaning = parser?.meaningOf(text);
  return { ...textFacts(path, text), ...(meaning && { meaning }) };
}

const withMode = (facts: Facts, mode: number): Facts =>
  mode & 0o100 ? { ...facts, executable: 'true' } : facts;

/** Null if the file doesn't exist, and undefined if the node doesn't say. A directory has no facts. */
export async function fileFacts(node: string, name: string, look: Look) {
  const [, container, path = name] = /^([^/]+):(.*)$/.exec(name) ?? [];
  const route = container ? `/containers/${container}/archive` : '/xray/files';
  const ask = (method: string) =>
    look(node, jsonRequest(method, `${route}?path=${encodeURIComponent(path)}`)).catch(() => {});
  const { status, headers = {}, body } = (await ask(container ? 'HEAD' : 'GET')) ?? {};
  if (status === 404) return null;
  if (status === 413) return { text: UNKNOWN };
  if (status !== 200) return undefined;
  if (!container) {
    const mode = headers['X-File-Mode'];
    return mode ? withMode(await parsedFacts(path, decodeUtf8(body!)), parseInt(mode, 8)) : {};
  }
  const stat = atob(headers['X-Docker-Container-Path-Stat']!);
  const { size, mode } = JSON.parse(stat) as { size: number; mode: number };
  // Go sets the high bits for anything but a regular file.
  if (mode >= 2 ** 24) return {};
  const archive = size <= MAX_BYTES ? await ask('GET') : undefined;
  const text = archive && decodeUtf8(archive.body.subarray(TAR_HEADER, TAR_HEADER + size));
  return withMode(text === undefined ? { text: UNKNOWN } : await parsedFacts(path, text), mode);
}

/** Every word of a command that could be a path, on its host and in the containers that it names. */
export function pathsIn(
  words: readonly string[],
  directory: string,
  containers: readonly string[],
): string[] {
  // A path can be part of a word, as in `web:/etc/hosts` or `of=/large`.
  const pieces = words.flatMap((word) => word.split(/[:=,]/)).filter((word) => /^[^-]/.test(word));
  const pathsOf = (some: readonly string[]) =>
    [...new Set(some.map((word) => pathFrom(directory, word)))]
      .filter((path) => !VOLATILE.test(path) && /^[\w./-]+$/.test(path))
      .slice(-MAX_PATHS);
  const inside = pathsOf(pieces.filter((word) => word.startsWith('/')));
  const named = containers.filter((name) => pieces.includes(name));
  return [
    ...pathsOf([...pieces.map(baseName), ...pieces]),
    ...named.flatMap((name) => inside.map((path) => `${name}:${path}`)),
  ];
}
