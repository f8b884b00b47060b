/** Verification of a `write-file` input. The input gets no response, so the file is read back. */
import { english } from '../../lib/base';
import { jsonRequest, type ApiRequest, type LookAnswer } from '../../api';

/** Throws if the node has no regular file at `path`. `look` reads from that node. */
export async function checkWritten(
  look: (request: ApiRequest) => Promise<LookAnswer>,
  path: string,
  length: number,
): Promise<void> {
  const query = `path=${encodeURIComponent(path)}&offset=${length}`;
  const { status, headers } = await look(jsonRequest('GET', `/xray/files?${query}`));
  if (status === 200 && headers['Content-Type'] === 'application/json')
    throw new Error(english`${path} is a folder.`);
  if (status >= 400)
    throw new Error(english`${path} cannot be written. Check that no part of the path is a file.`);
}
