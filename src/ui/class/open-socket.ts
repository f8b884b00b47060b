/** WebSockets to the class server, which also served this page. */
import { FILES_PATH } from '../../labs/class/index.ts';

const ANSWER_MS = 5000;

export const openSocket = (path: string) => () =>
  new WebSocket(location.origin.replace(/^http/, 'ws') + path);

/** Whether a class server answers plain HTTP. If it does and no WebSocket opens, something blocks them. */
export async function isClassRunning(): Promise<boolean> {
  try {
    const signal = AbortSignal.timeout(ANSWER_MS);
    return Array.isArray(await (await fetch(FILES_PATH, { cache: 'no-store', signal })).json());
  } catch {
    return false;
  }
}
