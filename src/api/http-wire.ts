/** The head of an answer as dockerd's HTTP server writes it (Go `net/http` server.go). */
import type { ApiHead } from './http';

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  101: 'UPGRADED',
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  301: 'Moved Permanently',
  304: 'Not Modified',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  406: 'Not Acceptable',
  409: 'Conflict',
  413: 'Request Entity Too Large',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

export const reasonPhrase = (status: number): string => STATUS_TEXTS[status] ?? '';

/** A head with its empty line. `extra` are the lines that the server adds behind the handler's. */
export function answerHead({ status, headers }: ApiHead, extra: readonly string[] = []): string {
  const reason =
    status === 101 && headers['Upgrade'] ? 'Switching Protocols' : STATUS_TEXTS[status];
  const lines = Object.keys(headers)
    .sort()
    .map((name) => `${name}: ${headers[name]}`);
  return [`HTTP/1.1 ${status} ${reason ?? ''}`, ...lines, ...extra, '', ''].join('\r\n');
}

/**
 * The head of a connection that becomes a raw stream: dockerd writes it by hand, and an HTTP/1.1 client
 * that asked for it is told of the upgrade.
 */
export function hijackedHead(head: ApiHead): string {
  const named = head.status === 101 && !head.headers['Upgrade'];
  return answerHead(head, named ? ['Connection: Upgrade', 'Upgrade: tcp'] : []);
}
