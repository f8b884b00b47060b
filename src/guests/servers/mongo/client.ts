/** The client side of the line protocol that the simulated `mongosh` uses. */
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { bytesOfText, packed, textOfBytes, unpacked } from '../socket-server.ts';

/** Sends one line of JSON and returns the reply. */
export function* askMongo(fd: number, text: string): Sys<string> {
  yield* sys.write(fd, bytesOfText(`${packed(text)}\n`));
  let reply = '';
  while (!reply.endsWith('\n')) {
    const bytes = yield* sys.read(fd);
    if (bytes.length === 0) return '{"ok":0,"errmsg":"connection closed","code":6}';
    reply += textOfBytes(bytes);
  }
  return unpacked(reply.trimEnd());
}
