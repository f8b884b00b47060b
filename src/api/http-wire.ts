/** Response heads as dockerd's HTTP server writes them (Go `net/http` server.go). */
import type { ApiHead } from './http.ts';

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

/**
 * Formats a response's status line and headers, including the empty line that ends them. `extra` holds header
 * lines to append after the sorted `headers`.
 */
export function answerHead({ status, headers }: ApiHead, extra: readonly string[] = []): string {
  const reason =
    status === 101 && headers['Upgrade'] ? 'Switching Protocols' : STATUS_TEXTS[status];
  const lines = Object.keys(headers)
    .sort()
    .map((name) => `${name}: ${headers[name]}`);
  return [`HTTP/1.1 ${status} ${reason ?? ''}`, ...lines, ...extra, '', ''].join('\r\n');
}

/**
 * The response head for a hijacked connection. dockerd writes it by hand, and confirms the upgrade to an
 * HTTP/1.1 client that requested it.
 */
export function hijackedHead(head: ApiHead): string {
  const named = head.status === 101 && !head.headers['Upgrade'];
  return answerHead(head, named ? ['Connection: Upgrade', 'Upgrade: tcp'] : []);
}
