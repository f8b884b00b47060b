/** Reads and writes files on a node's disk. */
import { t } from '../../../i18n';
import { jsonRequest, type FolderEntry } from '../../../api';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base';
import { host } from '../../state/cluster';

export interface FileText {
  readonly text: string;
  /** Permissions. */
  readonly mode: number;
  readonly isNew: boolean;
}

const NEW_MODE = 0o644;

function ask(node: string, path: string) {
  const address = `/xray/files?path=${encodeURIComponent(path)}`;
  return host().look(node, jsonRequest('GET', address));
}

/** Throws if the file is binary or unreadable. */
export async function readFile(node: string, path: string): Promise<FileText> {
  const { status, body, headers } = await ask(node, path);
  if (status === 404) return { text: '', mode: NEW_MODE, isNew: true };
  if (status === 0) throw new Error(t`${node} is powered off.`);
  if (status !== 200) throw new Error(JSON.parse(decodeUtf8(body)).message as string);
  if (headers['Content-Type'] === 'application/json') throw new Error(t`${path} is a directory.`);
  if (body.includes(0)) throw new Error(t`${path} is not a text file.`);
  const mode = Number.parseInt(headers['X-File-Mode'] ?? '', 8);
  return { text: decodeUtf8(body), mode: Number.isNaN(mode) ? NEW_MODE : mode, isNew: false };
}

/** A missing folder is empty. Throws if the node can't list it. */
export async function readFolder(node: string, path: string): Promise<readonly FolderEntry[]> {
  const { status, body } = await ask(node, path);
  if (status === 404) return [];
  if (status === 0) throw new Error(t`${node} isn't responding`);
  if (status !== 200) throw new Error(JSON.parse(decodeUtf8(body)).message as string);
  const entries = JSON.parse(decodeUtf8(body)) as FolderEntry[];
  return entries.sort((a, b) => (a.name < b.name ? -1 : 1));
}

type FileListener = (node: string, path: string, text: string) => void;
const listeners = new Set<FileListener>();

/** Calls the listener when the user saves a file in the editor. */
export function onFileWritten(listener: FileListener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export async function writeFile(
  node: string,
  path: string,
  text: string,
  mode: number,
): Promise<void> {
  await host().writeFile(node, path, encodeUtf8(text), mode);
  for (const listener of listeners) listener(node, path, text);
}
