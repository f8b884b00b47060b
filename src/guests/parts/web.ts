/** Web servers. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { htpasswd } from '../servers/apache/htpasswd.ts';
import { apachectl, httpd } from '../servers/apache/httpd.ts';
import { packagedControl, packagedHttpd } from '../servers/apache/packaged.ts';
import { httpbin } from '../servers/httpbin.ts';
import { nginxEntrypoint, nginxEntrypointPart } from '../servers/nginx/entrypoint.ts';
import { nginx } from '../servers/nginx/nginx.ts';
import { nginxWorker } from '../servers/nginx/worker.ts';
import { traefik } from '../servers/traefik/traefik.ts';
import { wordpress } from '../servers/wordpress/wordpress.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['nginx', nginx],
  ['nginx-worker', nginxWorker],
  ['nginx-entrypoint', nginxEntrypoint],
  ['nginx-entrypoint-part', nginxEntrypointPart],
  ['httpd', httpd],
  ['apachectl', apachectl],
  ['apache2', packagedHttpd],
  ['apache2ctl', packagedControl],
  ['htpasswd', htpasswd],
  ['traefik', traefik],
  ['wordpress', wordpress],
  ['httpbin', httpbin],
]);
