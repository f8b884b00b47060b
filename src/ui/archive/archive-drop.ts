/**
 * An archive of `docker save`, or an OCI layout, dropped onto the page: loaded by the engine of the machine
 * whose terminal is in front, as `docker load` does it. The engine judges the archive, not the page.
 */
import { create } from 'zustand';
import { decodeUtf8 } from '../../lib/base';
import { expectBytes } from '../share/way-back';
import { MESSAGE_FILE_MB } from '../../host';
import { currentMode, host } from '../state/cluster';
import { aboutCluster } from '../state/mode';
import { setView, usePage } from '../state/page-store';
import { useCluster } from '../state/cluster-store';

export type Drop =
  | { readonly kind: 'none' }
  /** Something is held over the page. */
  | { readonly kind: 'over' }
  | { readonly kind: 'loading'; readonly name: string }
  | { readonly kind: 'loaded'; readonly text: string }
  | { readonly kind: 'refused'; readonly name: string; readonly text: string };

export const useDrop = create<{ readonly drop: Drop }>(() => ({ drop: { kind: 'none' } }));

export const setDrop = (drop: Drop): void => useDrop.setState({ drop });

/** A browser tab has no room for more. */
const MAX_BYTES = 1 << 30;
const ATTACHED_MAX_BYTES = MESSAGE_FILE_MB << 20;
const TAR = { 'content-type': 'application/x-tar' };

export function frontNode(): string {
  const { nodes } = useCluster.getState();
  const { terminal } = usePage.getState();
  return nodes.some((node) => node.name === terminal) ? terminal : (nodes[0]?.name ?? 'node1');
}

interface Answer {
  readonly status: number;
  readonly text: string;
}

async function request(node: string, file: File): Promise<Answer> {
  expectBytes(file.size);
  const body = new Uint8Array(await file.arrayBuffer());
  const call = { method: 'POST', path: '/v1.41/images/load?quiet=1', headers: TAR, body };
  const answer = await host().requestApi(node, call);
  return { status: answer.status, text: decodeUtf8(answer.body) };
}

/** Beside the page's socket, whose messages are too small for most images. */
async function upload(node: string, body: File): Promise<Answer> {
  try {
    const call = { method: 'POST', headers: TAR, body };
    const answer = await fetch(aboutCluster(`/images/${node}`), call);
    // A proxy that takes no more says so in a page of its own.
    const isOurs = answer.headers.get('content-type')?.includes('json');
    const message = `the server answers ${answer.status} ${answer.statusText}`;
    return {
      status: answer.status,
      text: isOurs ? await answer.text() : JSON.stringify({ message }),
    };
  } catch {
    return { status: 0, text: '' };
  }
}

/** `hint` is added to an error of the engine. */
export async function loadArchive(file: File, hint: string): Promise<void> {
  const node = frontNode();
  const { name } = file;
  const refuse = (text: string) => setDrop({ kind: 'refused', name, text });
  if (file.size > MAX_BYTES) return refuse('it is larger than 1 GB');
  const isReal = currentMode() === 'real';
  const isAttached = isReal && !host().can.own;
  if (isAttached && file.size > ATTACHED_MAX_BYTES)
    return refuse(`an attached engine takes ${MESSAGE_FILE_MB} MB from the page`);
  setDrop({ kind: 'loading', name });
  const answer = await (isReal && !isAttached ? upload(node, file) : request(node, file));
  const lines = answer.text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => JSON.parse(line) as { stream?: string; error?: string; message?: string });
  const error = lines.find((line) => line.error ?? line.message);
  if (answer.status !== 200 || error) {
    const reason = error?.error ?? error?.message;
    return refuse(reason === undefined ? `${node} does not answer` : reason + hint);
  }
  const text = lines.map((line) => (line.stream ?? '').trim()).join(' ');
  setDrop({ kind: 'loaded', text: `${node}: ${text || 'the archive held no image'}` });
  const { lookAtLoaded } = await import('../views/layers/look-at-loaded');
  lookAtLoaded(node, text);
  setView('layers');
}
