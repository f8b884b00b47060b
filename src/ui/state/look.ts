/** Read-only requests to a node. The result is undefined if the node doesn't respond, or lacks the object. */
import { jsonRequest } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { host } from './cluster.ts';

export async function readText(node: string, path: string): Promise<string | undefined> {
  const { status, body } = await host().look(node, jsonRequest('GET', path));
  return status === 200 ? decodeUtf8(body) : undefined;
}

export async function readJson<T>(node: string, path: string): Promise<T | undefined> {
  const text = await readText(node, path);
  return text === undefined ? undefined : (JSON.parse(text) as T);
}

export type ById<T> = Readonly<Record<string, T | undefined>>;

/** Reads each item of a comma-separated list. A failure leaves only that item unknown. */
export async function readEach<T>(ids: string, read: (id: string) => Promise<T>): Promise<ById<T>> {
  const entryOf = async (id: string) => [id, await read(id).catch(() => undefined)] as const;
  return Object.fromEntries(await Promise.all(ids.split(',').filter(Boolean).map(entryOf)));
}
