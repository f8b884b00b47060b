/** Everything that a reader can get out of a link or a file, by undoing each layer of packing. */
import { inflateSync, unzipSync } from 'fflate';
import { sourceTreeOf } from '../../api/index.ts';

const BASE64 = /[\w+/-]{16,}/g;

function inflated(bytes: Uint8Array): Uint8Array {
  try {
    return inflateSync(bytes);
  } catch {
    return new Uint8Array();
  }
}

/** The text itself, and that of the zip files, snapshots, base64 and deflate streams in it. */
export function decoded(content: string | Uint8Array): string {
  const bytes = Buffer.from(content);
  const text = bytes.toString('latin1');
  const tree = text.startsWith('{') ? sourceTreeOf({ snapshot: bytes }) : '';
  const inner = [
    ...(text.startsWith('PK\x03\x04') ? Object.values(unzipSync(bytes)) : []),
    ...(typeof tree === 'string' ? [] : tree.files.map(({ data }) => data)),
    ...(text.match(BASE64) ?? []).flatMap((run) => {
      const raw = Buffer.from(run, 'base64');
      return [raw, inflated(raw)];
    }),
  ];
  return [text, ...inner.map(decoded)].join('\n');
}
