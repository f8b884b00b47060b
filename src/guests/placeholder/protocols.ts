/** Request classification and logging for both placeholder servers. */
import { sys } from '../../linux/kernel/index.ts';

/** Requests for these paths aren't visits, so that health checks don't depend on a database. */
export const PROBE =
  /health|\/(ping|ready|readyz|readiness|live|livez|liveness|status|up|metrics|favicon\.ico)\b/;

/** FastCGI, with which a web server calls php-fpm, starts with its version and BEGIN_REQUEST. */
export const isFastcgi = (bytes: Uint8Array) => bytes[0] === 1 && bytes[1] === 1;

export const isHttp = (bytes: Uint8Array) =>
  /^[A-Z]+( |$)/.test(String.fromCharCode(...bytes.subarray(0, 8)));

export const log = (text: string) => sys.attempt(sys.write(2, `placeholder: ${text}\n`));
