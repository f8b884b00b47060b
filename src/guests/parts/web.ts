/** Web servers. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { htpasswd } from '../servers/apache/htpasswd';
import { apachectl, httpd } from '../servers/apache/httpd';
import { packagedControl, packagedHttpd } from '../servers/apache/packaged';
import { httpbin } from '../servers/httpbin';
import { nginxEntrypoint, nginxEntrypointPart } from '../servers/nginx/entrypoint';
import { nginx } from '../servers/nginx/nginx';
import { nginxWorker } from '../servers/nginx/worker';
import { traefik } from '../servers/traefik/traefik';
import { wordpress } from '../servers/wordpress/wordpress';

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
