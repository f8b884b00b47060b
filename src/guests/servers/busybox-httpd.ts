/** The web server of busybox, which the stand-in nginx uses. */
import { encodeUtf8, NO_BYTES } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import {
  findFile,
  httpDate,
  mediaType,
  serve,
  targetPath,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from './http-server.ts';
import { reportIgnored } from './ignored-settings.ts';

interface SiteConfig {
  readonly root: string;
}

/** The program `busybox-httpd`: `httpd [-f] [-p PORT] [-h HOME]`, silent without -v. */
export function* busyboxHttpd(start: ProcessStart): Sys<number> {
  const option = (name: string) => {
    const at = start.argv.indexOf(name);
    return at < 0 ? undefined : start.argv[at + 1];
  };
  const port = Number((option('-p') ?? '80').replace(/^.*:/, ''));
  let state = start.resume as (ServerState & { readonly root: string }) | undefined;
  if (!state) {
    const root = (option('-h') ?? (yield* sys.getcwd())).replace(/\/$/, '');
    const listener = yield* sys.attempt(sys.listen('::', port));
    if (listener instanceof SysError) {
      yield* sys.write(2, 'httpd: bind: Address already in use\n');
      return 1;
    }
    yield* reportSettings(start.argv, root);
    state = { listener, connections: [], accepted: 0, root };
  }
  const config = { root: state.root };
  yield* serve(state, config, answerBusybox, start.resume !== undefined);
  return 0;
}

/** The configuration file has the rules for access, logins and proxies. */
function* reportSettings(argv: readonly string[], root: string): Sys<void> {
  const ignored = argv.filter((word) => /^-[a-z]*[cru]$/.test(word));
  for (const path of ['/etc/httpd.conf', `${root}/httpd.conf`])
    if (!((yield* sys.attempt(sys.stat(path))) instanceof SysError)) ignored.push(path);
  yield* reportIgnored('httpd', ignored);
}

function* answerBusybox(request: HttpRequest, config: SiteConfig): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const path = targetPath(request.target) ?? '/';
  const name = path.endsWith('/') ? `${path}index.html` : path;
  const found = yield* findFile(config.root + name);
  const isHead = request.method === 'HEAD';
  const date = `Date: ${httpDate(unixUs)}`;
  if (found.kind !== 'file') {
    const title = '404 Not Found';
    const text = `<HTML><HEAD><TITLE>${title}</TITLE></HEAD>\n<BODY><H1>${title}</H1>\nThe requested URL was not found\n</BODY></HTML>\n`;
    const head = [`HTTP/1.1 ${title}`, date, 'Connection: close', 'Content-type: text/html'];
    return { head: head.join('\r\n'), body: encodeUtf8(text), close: true };
  }
  const head = [
    'HTTP/1.1 200 OK',
    date,
    'Connection: close',
    `Content-type: ${mediaType(name, 'application/octet-stream')}`,
    'Accept-Ranges: bytes',
    `Last-Modified: ${httpDate(found.mtimeUs)}`,
    `Content-length: ${found.data.length}`,
  ];
  return { head: head.join('\r\n'), body: isHead ? NO_BYTES : found.data, close: true };
}
