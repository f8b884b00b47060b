/**
 * Loads a dropped `docker save` archive or OCI layout on the active terminal's node, like `docker load`. The
 * engine validates the archive.
 */
import { t } from '../../../i18n/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { expectBytes } from '../../runs/way-back.ts';
import { MESSAGE_FILE_MB } from '../../../host/index.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { aboutCluster } from '../../state/mode.ts';
import { setView } from '../../state/page-store.ts';
import { frontNode, setDrop } from './drop-store.ts';

/** A browser tab can't hold more. */
const MAX_BYTES = 1 << 30;
const ATTACHED_MAX_BYTES = MESSAGE_FILE_MB << 20;
const TAR = { 'content-type': 'application/x-tar' };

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

/** Uploads over HTTP, because most images are too large for a WebSocket message. */
async function upload(node: string, body: File): Promise<Answer> {
  try {
    const call = { method: 'POST', headers: TAR, body };
    const answer = await fetch(aboutCluster(`/images/${node}`), call);
    // A proxy with a size limit responds with its own error page.
    const isOurs = answer.headers.get('content-type')?.includes('json');
    const message = t`the server returned ${answer.status} ${answer.statusText}`;
    return {
      status: answer.status,
      text: isOurs ? await answer.text() : JSON.stringify({ message }),
    };
  } catch {
    return { status: 0, text: '' };
  }
}

/** `hint` is appended to the engine's error message. */
export async function loadArchive(file: File, hint: string): Promise<void> {
  const node = frontNode();
  const { name } = file;
  const refuse = (text: string) => setDrop({ kind: 'refused', name, text });
  if (file.size > MAX_BYTES) return refuse(t`it is larger than 1 GB`);
  const isReal = currentMode() === 'real';
  const isAttached = isReal && !host().can.own;
  if (isAttached && file.size > ATTACHED_MAX_BYTES)
    return refuse(t`the limit for an attached engine is ${MESSAGE_FILE_MB} MB`);
  setDrop({ kind: 'loading', name });
  const answer = await (isReal && !isAttached ? upload(node, file) : request(node, file));
  const lines = answer.text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => JSON.parse(line) as { stream?: string; error?: string; message?: string });
  const error = lines.find((line) => line.error ?? line.message);
  if (answer.status !== 200 || error) {
    const reason = error?.error ?? error?.message;
    return refuse(reason === undefined ? t`${node} isn’t responding` : reason + hint);
  }
  const text = lines.map((line) => (line.stream ?? '').trim()).join(' ');
  setDrop({ kind: 'loaded', text: `${node}: ${text || t`the archive contains no image`}` });
  const { lookAtLoaded } = await import('../../views/layers/look-at-loaded.ts');
  lookAtLoaded(node, text);
  setView('layers');
}
