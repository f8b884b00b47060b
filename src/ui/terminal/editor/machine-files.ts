/** Reads and writes files on a node's disk. */
import { t } from '../../../i18n/index.ts';
import {
  jsonRequest,
  type FolderEntry,
  type LookAnswer,
  type TreeEntry,
} from '../../../api/index.ts';
import { equalBytes, decodeUtf8, NO_BYTES } from '../../../lib/base/index.ts';
import { host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { seeksFinished } from '../../state/seek.ts';
import { bytesOf, textOf, type FileText } from './file-text.ts';

export interface NodeFile extends FileText {
  readonly data: Uint8Array;
  /** Permissions. */
  readonly mode: number;
  readonly isNew: boolean;
}

export class IsFolder extends Error {}

export const NEW_MODE = 0o644;
const NEW_FILE: NodeFile = { ...textOf(NO_BYTES), data: NO_BYTES, mode: NEW_MODE, isNew: true };

async function ask(node: string, path: string, route = 'files', more = '') {
  // A run that is still loading may replace the cluster, which would then never answer.
  await seeksFinished();
  const address = `/xray/${route}?path=${encodeURIComponent(path)}${more}`;
  return host().look(node, jsonRequest('GET', address));
}

function check(node: string, { status, body }: LookAnswer): void {
  if (status === 0) throw new Error(t`${node} is powered off.`);
  if (status !== 200) throw new Error(JSON.parse(decodeUtf8(body)).message as string);
}

/** Throws if the file is unreadable. Returns `known` itself if the file hasn't changed. */
export async function readFile(node: string, path: string, known?: NodeFile): Promise<NodeFile> {
  const answer = await ask(node, path);
  if (answer.status === 404) return NEW_FILE;
  check(node, answer);
  const { body: data, headers } = answer;
  if (headers['Content-Type'] === 'application/json')
    throw new IsFolder(t`${path} is a directory.`);
  const mode = Number.parseInt(headers['X-File-Mode'] ?? NEW_MODE.toString(8), 8);
  if (known && !known.isNew && known.mode === mode && equalBytes(known.data, data)) return known;
  return { ...textOf(data), data, mode, isNew: false };
}

/** The first `size` bytes of a file, in the parts in which the node gives them. */
export async function readParts(node: string, path: string, size: number): Promise<Uint8Array[]> {
  const parts: Uint8Array[] = [];
  for (let at = 0; at < size && parts.at(-1)?.length !== 0; at += parts.at(-1)!.length) {
    const answer = await ask(node, path, 'files', `&offset=${at}`);
    // A program has deleted it since it was listed.
    if (answer.status === 404) break;
    check(node, answer);
    parts.push(answer.body);
  }
  return parts;
}

/** A file, or a folder followed by everything in it. */
export async function readTree(node: string, path: string): Promise<readonly TreeEntry[]> {
  const answer = await ask(node, path, 'tree');
  if (answer.status === 404) throw new Error(t`${node} has no ${path}.`);
  check(node, answer);
  return JSON.parse(decodeUtf8(answer.body)) as TreeEntry[];
}

/** A missing folder is empty, and so is one that a file has replaced. Throws if the node can't list it. */
export async function readFolder(node: string, path: string): Promise<readonly FolderEntry[]> {
  const { status, body, headers } = await ask(node, path);
  if (status === 404 || (status === 200 && 'X-File-Mode' in headers)) return [];
  if (status === 0) throw new Error(t`${node} isn't responding`);
  if (status !== 200) throw new Error(JSON.parse(decodeUtf8(body)).message as string);
  return JSON.parse(decodeUtf8(body)) as FolderEntry[];
}

/** What is at a path, or undefined if nothing is. */
export async function kindAt(node: string, path: string): Promise<'folder' | 'file' | undefined> {
  const answer = await ask(node, path);
  if (answer.status === 0) check(node, answer);
  if (answer.status === 404) return undefined;
  return answer.status === 200 && answer.headers['X-File-Mode'] === undefined ? 'folder' : 'file';
}

type FileListener = (node: string, path: string, text: string) => void;
const listeners = new Set<FileListener>();

/** Calls the listener when the user saves a file in the editor. */
export function onFileWritten(listener: FileListener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Saves a text with the file's mode, line endings and byte order mark. Rejects unless the node has it then. */
export async function writeFile(node: string, path: string, text: string): Promise<void> {
  const file = await readFile(node, path);
  await writeBytes(node, path, bytesOf(text, file), file.mode);
  for (const listener of listeners) listener(node, path, text);
}

/** Writes a new file named after `path`, and returns its path. */
export async function writeBeside(node: string, path: string, data: Uint8Array, mode: number) {
  let copy = `${path}.bak`;
  for (let n = 2; !(await readFile(node, copy)).isNew; n++) copy = `${path}.${n}.bak`;
  await writeBytes(node, copy, data, mode);
  return copy;
}

async function writeBytes(node: string, path: string, data: Uint8Array, mode: number) {
  checkRunning(node);
  await host().writeFile(node, path, data, mode);
}

/** Throws unless the node can take files now. A frozen node would accept them, and write them much later. */
export function checkRunning(node: string): void {
  const power = currentModel().nodes.find(({ name }) => name === node)?.power;
  if (power === 'frozen') throw new Error(t`${node} is frozen`);
  if (power === 'off') throw new Error(t`${node} is powered off`);
}
