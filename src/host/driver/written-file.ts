/** Verification of a `write-file` input. The input gets no response, so the file is read back. */
import { english } from '../../lib/base/index.ts';
import { jsonRequest, type ApiRequest, type LookAnswer } from '../../api/index.ts';

/** Only the end of a larger file is compared. */
const COMPARED_MAX = 1 << 20;

/** Throws unless `node` has `data` at `path`. `look` reads from that node. */
export async function checkWritten(
  look: (request: ApiRequest) => Promise<LookAnswer>,
  node: string,
  path: string,
  data: Uint8Array,
): Promise<void> {
  const offset = Math.max(0, data.length - COMPARED_MAX);
  const query = `path=${encodeURIComponent(path)}&offset=${offset}`;
  const { status, headers, body } = await look(jsonRequest('GET', `/xray/files?${query}`));
  if (status === 0) throw new Error(english`${node} is powered off.`);
  if (status === 200 && headers['Content-Type'] === 'application/json')
    throw new Error(english`${path} is a folder.`);
  if (status >= 400)
    throw new Error(english`${path} cannot be written. Check that no part of the path is a file.`);
  if (body.length !== data.length - offset || body.some((byte, i) => byte !== data[offset + i]))
    throw new Error(english`${path} cannot be written. The disk may be full or read-only.`);
}
