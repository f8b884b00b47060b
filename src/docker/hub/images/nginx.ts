/** The official nginx images, from 1.7 (2014) to current releases. */
import { wordTable } from '../../../lib/base/index.ts';
import { initScript, type LayerBuilder } from '../../content/index.ts';
import type { Values } from './layer-files.ts';
import { onAlpine, onDebian, type Family } from './recipe.ts';

const MAINTAINER = 'LABEL maintainer=NGINX Docker Maintainers <docker-maint@nginx.com>';

/** The final Dockerfile instructions of the Debian and Alpine images. nginx 1.19 added entrypoint scripts. */
const ENDING = `
until 1.18: RUN ln -sf /dev/stdout /var/log/nginx/access.log \t&& ln -sf /dev/stderr \
/var/log/nginx/error.log
  22 203 /var/log/nginx/access.log->/dev/stdout /var/log/nginx/error.log->/dev/stderr
since 1.19: COPY docker-entrypoint.sh /
  1620 627 /docker-entrypoint.sh=nginx-entrypoint
since 1.19: COPY 10-listen-on-ipv6-by-default.sh /docker-entrypoint.d
  2125 958 /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh=nginx-entrypoint-part
since 1.25: COPY 15-local-resolvers.envsh /docker-entrypoint.d
  336 370 /docker-entrypoint.d/15-local-resolvers.envsh=nginx-entrypoint-part
since 1.19: COPY 20-envsubst-on-templates.sh /docker-entrypoint.d
  3018 1211 /docker-entrypoint.d/20-envsubst-on-templates.sh=nginx-entrypoint-part
since 1.19.7: COPY 30-tune-worker-processes.sh /docker-entrypoint.d
  4619 1404 /docker-entrypoint.d/30-tune-worker-processes.sh=nginx-entrypoint-part
since 1.19: ENTRYPOINT ["/docker-entrypoint.sh"]
EXPOSE 80
since 1.19.3: STOPSIGNAL SIGQUIT
until 1.19.2: STOPSIGNAL SIGTERM
CMD ["nginx", "-g", "daemon off;"]`;

const DEBIAN = `
${MAINTAINER}
until 1.15: ENV NGINX_VERSION=%V%-1~%BASE%
since 1.16: ENV NGINX_VERSION=%V%
ENV NJS_VERSION=%NJS%
since 1.16: ENV PKG_RELEASE=1~%BASE%
until 1.15: RUN set -x \t&& apt-get update \t&& apt-get install --no-install-recommends \
--no-install-suggests -y gnupg1 apt-transport-https ca-certificates nginx=$NGINX_VERSION \
nginx-module-njs=$NJS_VERSION
  rest user:nginx:101:/nonexistent:/bin/false /usr/sbin/nginx /usr/sbin/nginx-debug->nginx &site \
&service &later
since 1.16: RUN set -x     && groupadd --system --gid 101 nginx     && useradd --system --gid \
nginx --uid 101 nginx     && apt-get update     && apt-get install -y nginx=$NGINX_VERSION \
nginx-module-njs
  rest user:nginx:101:/nonexistent:/bin/false /usr/sbin/nginx /usr/sbin/nginx-debug->nginx &site \
&service &later${ENDING}`;

const ALPINE = `
${MAINTAINER}
ENV NGINX_VERSION=%V%
since 1.16: ENV PKG_RELEASE=1
since 1.16: ENV NJS_VERSION=%NJS%
RUN set -x     && addgroup -g 101 -S nginx     && adduser -S -D -H -u 101 -h /var/cache/nginx -s \
/sbin/nologin -G nginx -g nginx nginx     && apk add nginx=$NGINX_VERSION nginx-module-njs
  rest user:nginx:101:/var/cache/nginx:/sbin/nologin /usr/sbin/nginx /usr/sbin/nginx-debug->nginx \
&site &later${ENDING}`;

export const nginx: Family = {
  name: 'nginx',
  flavours: { debian: onDebian(DEBIAN), alpine: onAlpine(ALPINE) },
  fills: {
    site: siteFiles,
    later: laterFiles,
    service: (layer) =>
      layer.file('/etc/init.d/nginx', initScript('nginx', 'nginx', 'nginx -s reload'), 0o755),
  },
  releases: `
1.25.3 1.25 1 mainline latest; 2023-10-24T22:44:45Z; debian:bookworm 186.8/70.6; alpine:3.18 42.6/17.5; NJS=0.8.2
1.27.3 1.27 1..2; 2024-11-26; debian:bookworm 192/72.9; alpine:3.20 47/18.9; NJS=0.8.7
1.27.0; 2024-05-29; debian:bookworm 188/71; alpine:3.19 43.2/17.9; NJS=0.8.4
1.26.2 1.26 1..1; 2024-08-14; debian:bookworm 188/71; alpine:3.20 43.3/18; NJS=0.8.5
1.26.0; 2024-05-03; debian:bookworm 188/71; alpine:3.19 43.2/17.9; NJS=0.8.4
1.25.5; 2024-04-16; debian:bookworm 188/71; alpine:3.19 43.2/17.9; NJS=0.8.4
1.25.4; 2024-02-14; debian:bookworm 186.8/70.6; alpine:3.18 42.6/17.5; NJS=0.8.3
1.25.2; 2023-08-15; debian:bookworm 186.8/70.6; alpine:3.18 42.6/17.5; NJS=0.8.0
1.25.1; 2023-06-13; debian:bookworm 186.8/70.6; alpine:3.17 41.4/16.7; NJS=0.7.12
1.25.0; 2023-05-24; debian:bullseye 142.7/57.3; alpine:3.17 41.3/16.7; NJS=0.7.12
1.24.0 1.24 stable; 2023-04-11; debian:bullseye 142/57.2; alpine:3.17 41.1/16.6; NJS=0.7.12
1.23.4 1.23; 2023-03-28; debian:bullseye 142.1/57; alpine:3.17 41/16.6; NJS=0.7.11
1.23.3; 2022-12-13; debian:bullseye 142.1/57; alpine:3.17 40.7/16.4; NJS=0.7.9
1.23.2; 2022-10-19; debian:bullseye 142.1/57; alpine:3.16 23.5/10.2; NJS=0.7.7
1.23.1; 2022-07-19; debian:bullseye 142.1/57; alpine:3.16 23.5/10.2; NJS=0.7.6
1.23.0; 2022-06-22; debian:bullseye 142.1/57; alpine:3.16 23.5/10.2; NJS=0.7.5
1.22.1 1.22; 2022-10-19; debian:bullseye 141.6/56.9; alpine:3.16 23.5/10.2; NJS=0.7.7
1.22.0; 2022-06-22; debian:bullseye 141.6/56.9; alpine:3.16 23.5/10.2; NJS=0.7.5
1.21.6 1.21; 2022-05-17; debian:bullseye 141.6/56.8; alpine:3.15 23.4/10.2; NJS=0.7.3
1.21.5; 2022-01-25; debian:bullseye 141.6/56.8; alpine:3.15 23.4/10.2; NJS=0.7.1
1.21.4; 2021-11-09; debian:bullseye 141.6/56.8; alpine:3.14 23.2/10.1; NJS=0.7.0
1.21.3 2..2; 2021-09-08; debian:buster 133.2/53.7; alpine:3.14 22.8/9.9; NJS=0.6.2
1.21.1; 2021-07-06; debian:buster 133.2/53.7; alpine:3.14 22.8/9.9; NJS=0.6.1
1.21.0; 2021-05-25; debian:buster 133.2/53.7; alpine:3.13 22.6/9.8; NJS=0.5.3
1.20.2 1.20; 2022-05-17; debian:bullseye 141.5/56.7; alpine:3.14 23.2/10.1; NJS=0.7.3
1.20.1; 2021-05-25; debian:buster 133.1/53.6; alpine:3.13 22.6/9.8; NJS=0.5.3
1.20.0; 2021-04-20; debian:buster 133.1/53.6; alpine:3.13 22.6/9.8; NJS=0.5.3
1.19.10 1.19 7..9; 2021-04-13; debian:buster 133.1/53.6; alpine:3.13 22.6/9.8; NJS=0.5.3
1.19.6 1..5; 2020-12-15; debian:buster 133.1/53.6; alpine:3.12 22.3/9.6; NJS=0.5.0
1.19.0; 2020-05-26; debian:buster 132.1/53.2; alpine:3.11 21.3/8.9; NJS=0.4.1
1.18.0 1.18; 2020-04-23; debian:buster 133.1/53.6; alpine:3.11 21.9/9.2; NJS=0.4.0
1.17.10 1.17 1..9; 2020-04-16; debian:buster 126.7/51.1; alpine:3.11 19.9/8.1; NJS=0.3.9
1.17.0; 2019-06-04; debian:stretch 109.2/44.8; alpine:3.9 20.6/8.3; NJS=0.3.2
1.16.1 1.16; 2019-08-15; debian:buster 126.8/50.4; alpine:3.10 20.9/8.4; NJS=0.3.5
1.16.0; 2019-04-23; debian:stretch 109.3/44.8; alpine:3.9 20.4/8.2; NJS=0.3.1
1.15.12 1.15 0..11; 2019-04-16; debian:stretch 109.3/44.8; alpine:3.9 16.1/6.6; NJS=1.15.12.0.3.1-1~stretch
1.14.2 1.14 1..1; 2018-12-05; debian:stretch 109.2/44.7; alpine:3.8 17.7/7.3; NJS=1.14.2.0.2.6-1~stretch
1.14.0; 2018-04-30; debian:stretch 108.9/44.7; alpine:3.7 18/7.5; NJS=1.14.0.0.2.0-1~stretch
1.13.12 1.13 0..11; 2018-04-30T13:56:23.116372201Z; debian:stretch 108.95/44.69; alpine:3.7 18/7.5; NJS=1.13.12.0.2.0-1~stretch
1.12.2 1.12 0..1; 2018-04-30T13:58:46.427382129Z; debian:stretch 108.2/44.44; alpine:3.5 15.5/6.6; NJS=1.12.2.0.1.14-1~stretch
1.11.13 1.11 0..12; 2017-04-04; debian:jessie 183/71.3; alpine:3.5 54.9/21.8
1.10.3 1.10 0..2; 2017-01-31; debian:jessie 180.8/70.6; alpine:3.4 54/21.4
1.9.15 1.9 2..14; 2016-04-19; debian:jessie 190.5/73.2
1.9.1; 2015-05-27; debian:jessie 132.8/55.3
1.8.1 1.8 0..0; 2016-01-26; debian:jessie 133.4/55.5
1.7.9 1.7; 2014-12-24; debian:wheezy 91.6/39.1
`,
};

export function welcomePage(colorScheme: boolean): string {
  const style = colorScheme
    ? 'html { color-scheme: light dark; }\nbody { width: 35em; margin: 0 auto;\n' +
      'font-family: Tahoma, Verdana, Arial, sans-serif; }\n'
    : '    body {\n        width: 35em;\n        margin: 0 auto;\n' +
      '        font-family: Tahoma, Verdana, Arial, sans-serif;\n    }\n';
  return (
    '<!DOCTYPE html>\n<html>\n<head>\n<title>Welcome to nginx!</title>\n<style>\n' +
    style +
    '</style>\n</head>\n<body>\n<h1>Welcome to nginx!</h1>\n' +
    '<p>If you see this page, the nginx web server is successfully installed and\n' +
    'working. Further configuration is required.</p>\n\n' +
    '<p>For online documentation and support please refer to\n' +
    '<a href="http://nginx.org/">nginx.org</a>.<br/>\nCommercial support is available at\n' +
    '<a href="http://nginx.com/">nginx.com</a>.</p>\n\n' +
    '<p><em>Thank you for using nginx.</em></p>\n</body>\n</html>\n'
  );
}

const ERROR_PAGE =
  '<!DOCTYPE html>\n<html>\n<head>\n<title>Error</title>\n</head>\n<body>\n' +
  '<h1>An error occurred.</h1>\n' +
  '<p>Sorry, the page you are looking for is currently unavailable.<br/>\n' +
  'Please try again later.</p>\n</body>\n</html>\n';

const NGINX_CONF = `
user  nginx;
worker_processes  1;

error_log  /var/log/nginx/error.log warn;
pid        /var/run/nginx.pid;


events {
    worker_connections  1024;
}


http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    #tcp_nopush     on;

    keepalive_timeout  65;

    #gzip  on;

    include /etc/nginx/conf.d/*.conf;
}
`;
const MIME_TYPES = `
types {
    text/html                                        html htm shtml;
    text/css                                         css;
    text/xml                                         xml;
    text/plain                                       txt;
    image/gif                                        gif;
    image/jpeg                                       jpeg jpg;
    image/png                                        png;
    image/svg+xml                                    svg svgz;
    image/x-icon                                     ico;
    application/javascript                           js;
    application/json                                 json;
    application/pdf                                  pdf;
    application/zip                                  zip;
}
`;
/** The parameters that nginx passes to FastCGI, SCGI and uwsgi servers, one name and value per line. */
const PARAMS = `
QUERY_STRING $query_string
REQUEST_METHOD $request_method
CONTENT_TYPE $content_type
CONTENT_LENGTH $content_length

SCRIPT_NAME $fastcgi_script_name
REQUEST_URI $request_uri
PATH_INFO $document_uri
DOCUMENT_URI $document_uri
DOCUMENT_ROOT $document_root
SERVER_PROTOCOL $server_protocol
REQUEST_SCHEME $scheme
HTTPS $https if_not_empty

GATEWAY_INTERFACE CGI/1.1
SERVER_SOFTWARE nginx/$nginx_version

REMOTE_ADDR $remote_addr
REMOTE_PORT $remote_port
SERVER_ADDR $server_addr
SERVER_PORT $server_port
SERVER_NAME $server_name
`;
const NOT_IN: Readonly<Record<string, RegExp>> = wordTable({
  fastcgi: /^PATH_INFO/,
  uwsgi: /^(SCRIPT_NAME|DOCUMENT_URI|GATEWAY|SERVER_SOFTWARE|SERVER_ADDR)/,
  scgi: /^(SCRIPT_NAME|PATH_INFO|GATEWAY|SERVER_SOFTWARE|SERVER_ADDR)/,
});

/** Generates `fastcgi_params`, `scgi_params` or `uwsgi_params`. */
function paramsFile(protocol: string): string {
  const lines = PARAMS.split('\n').filter((line) => !NOT_IN[protocol]!.test(line));
  const text = lines.map((line) => {
    const [name = '', ...value] = line.split(' ');
    return name === '' ? '' : `${protocol}_param  ${name.padEnd(18)} ${value.join(' ')};`;
  });
  const php =
    '\n# PHP only, required if PHP was built with --enable-force-cgi-redirect\n' +
    'fastcgi_param  REDIRECT_STATUS    200;\n';
  return text.join('\n').replaceAll('\n\n\n', '\n\n') + (protocol === 'fastcgi' ? php : '');
}

/** The default site configuration that nginx's package installs as /etc/nginx/conf.d/default.conf. */
export const PACKAGED_SITE = `server {
    listen       80;
    server_name  localhost;

    #access_log  /var/log/nginx/host.access.log  main;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    #error_page  404              /404.html;

    # redirect server error pages to the static page /50x.html
    #
    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`;

/**
 * True from nginx 1.21 on, whose welcome page follows the browser's color scheme and whose default
 * configuration detects the number of CPUs.
 */
function isNewer({ MINOR = '' }: Values): boolean {
  return Number(MINOR.split('.')[1]) >= 21;
}

function siteFiles(layer: LayerBuilder, values: Values): void {
  const conf = isNewer(values)
    ? NGINX_CONF.replace('worker_processes  1', 'worker_processes  auto').replace(
        'error.log warn',
        'error.log notice',
      )
    : NGINX_CONF;
  layer.file('/etc/nginx/nginx.conf', conf).file('/etc/nginx/conf.d/default.conf', PACKAGED_SITE);
  layer.file('/etc/nginx/mime.types', MIME_TYPES);
  for (const protocol of ['fastcgi', 'scgi', 'uwsgi'])
    layer.file(`/etc/nginx/${protocol}_params`, paramsFile(protocol));
  layer.dir('/etc/nginx/modules').dir('/var/cache/nginx');
  layer.file('/usr/share/nginx/html/index.html', welcomePage(isNewer(values)));
  layer.file('/usr/share/nginx/html/50x.html', ERROR_PAGE);
}

/**
 * Adds the log symlinks and tools such as curl, for nginx 1.19 and later. Earlier images create the symlinks in
 * a separate layer.
 */
function laterFiles(layer: LayerBuilder, { MINOR = '' }: Values): void {
  if (Number(MINOR.split('.')[1]) < 19) return;
  layer.symlink('/var/log/nginx/access.log', '/dev/stdout');
  layer.symlink('/var/log/nginx/error.log', '/dev/stderr');
  layer.program('/usr/bin/curl').program('/usr/bin/envsubst').dir('/docker-entrypoint.d');
}

/**
 * Applies the changes in nginxinc/nginx-unprivileged: port 8080, no `user` directive, and all writes go to
 * /tmp.
 */
export function unprivilegedFiles(layer: LayerBuilder): void {
  const paths = ['proxy', 'client_body', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `    ${kind}_temp_path /tmp/${kind.replace('_body', '')}_temp;\n`,
  );
  const conf = NGINX_CONF.replace('user  nginx;\n', '')
    .replace('/var/run/', '/tmp/')
    .replace('http {\n', `http {\n${paths.join('')}\n`);
  for (const path of ['/var/cache/nginx', '/etc/nginx', '/etc/nginx/conf.d'])
    layer.dir(path, 0o775, 101, 0);
  layer.file('/etc/nginx/nginx.conf', conf, 0o664, 101, 0);
  layer.file(
    '/etc/nginx/conf.d/default.conf',
    PACKAGED_SITE.replace(' 80;', ' 8080;'),
    0o664,
    101,
    0,
  );
}
