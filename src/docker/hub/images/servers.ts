/** Web servers, proxies and caches: httpd, redis, memcached, rabbitmq, haproxy, registry, traefik. */
import { EXTRA_CONFS, HTTPD_CONF, MODULE_FILES } from './httpd-conf.ts';
import { onAlpine, onDebian, type Family } from './recipe.ts';

const HTTPD = `
ENV HTTPD_PREFIX=/usr/local/apache2
ENV PATH=/usr/local/apache2/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
RUN mkdir -p "$HTTPD_PREFIX" \t&& chown www-data:www-data "$HTTPD_PREFIX"
  0 144 /usr/local/apache2/:33
WORKDIR /usr/local/apache2
  0 32
RUN set -eux; \tinstall_packages ca-certificates
  %LIBRARIES% /etc/ssl/certs/:0
ENV HTTPD_VERSION=%V%
ENV HTTPD_SHA256=%SHA%
ENV HTTPD_PATCHES=
RUN set -eux; \t\tcurl -o httpd.tar.bz2 \
https://archive.apache.org/dist/httpd/httpd-$HTTPD_VERSION.tar.bz2; \t./configure \
--prefix="$HTTPD_PREFIX" --enable-mods-shared=reallyall; \tmake install
  rest /usr/local/apache2/:33 /usr/local/apache2/bin/httpd &site
STOPSIGNAL SIGWINCH
COPY httpd-foreground /usr/local/bin/
  138 293 /usr/local/bin/httpd-foreground=httpd
EXPOSE 80
CMD ["httpd-foreground"]`;

const httpd: Family = {
  name: 'httpd',
  flavours: {
    debian: onDebian(HTTPD.replace('%LIBRARIES%', '11313120 4197802')),
    alpine: onAlpine(HTTPD.replace('%LIBRARIES%', '4180000 1690000 user:www-data:82')),
  },
  fills: {
    site: (layer) => {
      const root = '/usr/local/apache2';
      const page = '<html><body><h1>It works!</h1></body></html>\n';
      layer.file(`${root}/htdocs/index.html`, page).dir(`${root}/logs`).dir(`${root}/cgi-bin`);
      layer
        .program(`${root}/bin/ab`)
        .program(`${root}/bin/apachectl`)
        .program(`${root}/bin/htpasswd`)
        .file(`${root}/conf/httpd.conf`, HTTPD_CONF);
      for (const [name, text] of EXTRA_CONFS) layer.file(`${root}/conf/extra/${name}`, text);
      for (const name of MODULE_FILES) layer.file(`${root}/modules/${name}`, '\x7fELF', 0o755);
    },
  },
  releases: `
2.4.58 2.4 2 latest; 2023-10-19T18:01:28Z; debian:bookworm 167.7/64.7; alpine:3.18 59.3/19.6; SHA=fa16d72a078210a54c47dd5bef2f8b9b8a01d94909a51453956b3ec6442ea4c5
2.4.57; 2023-04-13; debian:bullseye 145/55.3; alpine:3.18 60.3/19.9; SHA=dbccb84aee95e095edfbb81e5eb926ccd24e6ada55dcd83caecb262e5cf94d2a
2.4.54; 2022-06-09; debian:bullseye 144.8/55.3; alpine:3.16 55.5/18.8; SHA=eb397feeefccaf254f8d45de3768d9d68e8e73851c49afd5b7176d1ecf80c340
2.4.46; 2020-08-07; debian:buster 137.9/53; alpine:3.12 55.5/18.8; SHA=740eddf6e1c641992b22359cabc66e6325868c3c5e2e3f98faf349b61ecf41ea
`,
};

/**
 * The Redis image's entrypoint script. If the first argument is a flag or a `.conf` file, it runs
 * `redis-server` with the arguments. The server runs as the redis user instead of root.
 */
const REDIS_ENTRYPOINT = `#!/bin/sh
set -e

case "$1" in
	-* | *.conf) set -- redis-server "$@" ;;
esac

if [ "$1" = redis-server ] && [ "$(id -u)" = 0 ]; then
	find . ! -user redis -exec chown redis '{}' +
	exec gosu redis "$@"
fi

exec "$@"
`;

const REDIS = `
ENV REDIS_VERSION=%V%
ENV REDIS_DOWNLOAD_URL=http://download.redis.io/releases/redis-%V%.tar.gz
ENV REDIS_DOWNLOAD_SHA=%SHA%
RUN set -eux; \t\twget -O redis.tar.gz "$REDIS_DOWNLOAD_URL"; \techo "$REDIS_DOWNLOAD_SHA \
*redis.tar.gz" | sha256sum -c -; \tmake -C /usr/src/redis install; \tredis-server --version
  rest /usr/local/bin/redis-server /usr/local/bin/redis-cli /usr/local/bin/redis-benchmark \
/usr/local/bin/redis-sentinel->redis-server
RUN mkdir /data && chown redis:redis /data
  0 98 /data/:999
VOLUME [/data]
WORKDIR /data
  0 32 /data/:999
COPY docker-entrypoint.sh /usr/local/bin/
  661 573 &entry
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 6379
CMD ["redis-server"]`;

const redis: Family = {
  name: 'redis',
  flavours: {
    debian: onDebian(`
RUN set -eux; \tgroupadd -r -g 999 redis; \tuseradd -r -g redis -u 999 redis
  4302 1135 user:redis:999
since 7.2: RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \
\t\ttzdata \t; \trm -rf /var/lib/apt/lists/*
  0 871 /usr/share/zoneinfo/:0
ENV GOSU_VERSION=%GOSU%
RUN set -eux; \twget -O /usr/local/bin/gosu \
"https://github.com/tianon/gosu/releases/download/$GOSU_VERSION/gosu-amd64"; \tgosu nobody true
  4130816 1366872 /usr/local/bin/gosu${REDIS}`),
    alpine: onAlpine(`
RUN set -eux; \taddgroup -S -g 1000 redis; \tadduser -S -G redis -u 999 redis
  4701 1265 user:redis:999
RUN apk add --no-cache \t\t'su-exec>=0.2' \t\ttzdata
  1120000 347680 /sbin/su-exec=gosu /usr/local/bin/gosu /usr/share/zoneinfo/:0${REDIS}`),
  },
  fills: {
    entry: (layer) => layer.file('/usr/local/bin/docker-entrypoint.sh', REDIS_ENTRYPOINT, 0o755),
  },
  releases: `
7.2.3 0..2 7.2 latest; 2023-11-01T20:13:02Z; debian:bookworm 137.8/51.4; alpine:3.18 40.9/16.9; GOSU=1.16 SHA=3e2b196d6eb4ddb9e743088bfc2915ccbb42d40f5a8a3edd8cb69c716ec34be7
7.4.2 7.4 7; 2025-01-07; debian:bookworm 117/45.2; alpine:3.21 41.4/17.2; GOSU=1.17
7.0.14 0..13 7.0; 2023-11-01; debian:bookworm 130.5/49.1; alpine:3.18 30/12.6; GOSU=1.16 SHA=7e1cdf347f4970ea39d5b7fdb19aedec4c21942e202de65bdeb782d38d2f299f
6.2.14 0..13 6.2 6; 2023-11-01; debian:bookworm 127.5/47.9; alpine:3.18 28.2/11.6; GOSU=1.16 SHA=34e74856cbd66fdb3a684fb349d93961d8c7aa668b06f81fd93ff267d09bc277
6.0.20 0..19 6.0; 2023-11-01; debian:bookworm 126.5/47.3; alpine:3.18 31.6/10.9; GOSU=1.16 SHA=173d4c5f44b5d7186da96c4adc5cb20e8018b50ec3a8dfe0d191dbbab53952f0
5.0.14 0..13 5.0 5; 2022-12-06; debian:bullseye 109.8/41; alpine:3.16 29.9/10.2; GOSU=1.14 SHA=3ea5024766d983249e80d4aa9457c897a9f079957d0fb1f35682df233f997f32
4.0.14 0..13 4.0 4; 2020-05-14; debian:buster 89.2/33; alpine:3.11 20.4/7.6; GOSU=1.12 SHA=1e1e18420a86cfb285933123b04a82e1ebda20bfb0a289472745a087587e93a7
3.2.12 0..11 3.2 3; 2018-10-16; debian:stretch 76/28.6; alpine:3.8 22.9/8.1; GOSU=1.10 SHA=98c4254ae1be4e452aa7884245471501c9aa657993e0318d88f048093e7f88fd
3.0.7 0..5 3.0; 2016-05-03; debian:jessie 151.3/58.5; alpine:3.3 15.9/7; GOSU=1.7 SHA=e56b4b7e033ae8dbf311f9191cf6fdf3ae974d1c
3.0.6; 2016-01-26; debian:jessie 151.2/58.4; GOSU=1.7 SHA=4b1c7b1201984bca8f7f9c6c58862f6928cf0a25
`,
};

const MEMCACHED = `
ENV MEMCACHED_VERSION=%V%
ENV MEMCACHED_URL=https://memcached.org/files/memcached-%V%.tar.gz
ENV MEMCACHED_SHA1=%SHA%
RUN set -x \t\t&& wget -O memcached.tar.gz "$MEMCACHED_URL" \t&& echo "$MEMCACHED_SHA1  \
memcached.tar.gz" | sha1sum -c - \t&& make install \t&& memcached -V
  rest /usr/local/bin/memcached
COPY docker-entrypoint.sh /usr/local/bin/
  287 291 &entry
ENTRYPOINT ["docker-entrypoint.sh"]
USER memcache
EXPOSE 11211
CMD ["memcached"]`;

const memcached: Family = {
  name: 'memcached',
  flavours: {
    debian: onDebian(`
RUN set -eux; \tgroupadd --system --gid 11211 memcache; \tuseradd --system --gid memcache --uid \
11211 memcache
  4345 1149 user:memcache:11211${MEMCACHED}`),
    alpine: onAlpine(`
RUN set -eux; \taddgroup -g 11211 memcache; \tadduser -D -u 11211 -G memcache memcache
  4740 1265 user:memcache:11211${MEMCACHED}`),
  },
  fills: {
    entry: (layer) =>
      layer.file('/usr/local/bin/docker-entrypoint.sh', flagsFor('memcached'), 0o755),
  },
  releases: `
1.6.22 1.6 1 latest; 2023-11-01; debian:bookworm 84.7/32.6; alpine:3.18 9.78/4.41; SHA=7a691f390d59616dbebfc9e2e4942d499c39a338
1.5.22 1.5; 2020-02-26; debian:buster 82.2/31; alpine:3.11 9.22/3.9; SHA=3fe5d3929130e860efcfde18d4d396a29db006b7
`,
};

/** The typical entrypoint script: arguments that start with a flag go to the server. */
function flagsFor(server: string): string {
  return `#!/bin/sh\nset -e\n\ncase "$1" in\n\t-*) set -- ${server} "$@" ;;\nesac\n\nexec "$@"\n`;
}

const HAPROXY = `
ENV HAPROXY_VERSION=%V%
ENV HAPROXY_URL=https://www.haproxy.org/download/%MINOR%/src/haproxy-%V%.tar.gz
ENV HAPROXY_SHA256=%SHA%
RUN set -eux; \twget -O haproxy.tar.gz "$HAPROXY_URL"; \techo "$HAPROXY_SHA256 *haproxy.tar.gz" | \
sha256sum -c; \tmake -C /usr/src/haproxy install-bin; \thaproxy -v
  rest /usr/local/sbin/haproxy &errors
STOPSIGNAL SIGUSR1
COPY docker-entrypoint.sh /usr/local/bin/
  596 474 &entry
ENTRYPOINT ["docker-entrypoint.sh"]
USER haproxy
WORKDIR /var/lib/haproxy
  0 32 /var/lib/haproxy/:99
CMD ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]`;
const HAPROXY_USER = 'user:haproxy:99:/var/lib/haproxy /var/lib/haproxy/:99';
const HAPROXY_ERRORS: Readonly<Record<number, string>> = {
  400: 'Bad request',
  403: 'Forbidden',
  408: 'Request Time-out',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Time-out',
};
/** The entrypoint script, which runs haproxy in master-worker mode in the foreground. */
const HAPROXY_ENTRYPOINT = `#!/bin/sh
set -e

case "$1" in
	-*) set -- haproxy "$@" ;;
esac

if [ "$1" = haproxy ]; then
	shift
	set -- haproxy -W -db "$@"
fi

exec "$@"
`;

const haproxy: Family = {
  name: 'haproxy',
  flavours: {
    debian: onDebian(`
RUN set -eux; \tgroupadd --gid 99 --system haproxy; \tuseradd \t\t--gid haproxy \t\t--home-dir \
/var/lib/haproxy \t\t--no-create-home \t\t--system \t\t--uid 99 \t\thaproxy
  9728 3584 ${HAPROXY_USER}${HAPROXY}`),
    alpine: onAlpine(`
RUN set -eux; \taddgroup --gid 99 --system haproxy; \tadduser \t\t--disabled-password \t\t--home \
/var/lib/haproxy \t\t--ingroup haproxy \t\t--no-create-home \t\t--system \t\t--uid 99 \t\thaproxy
  4701 1261 ${HAPROXY_USER}${HAPROXY}`),
  },
  fills: {
    entry: (layer) => layer.file('/usr/local/bin/docker-entrypoint.sh', HAPROXY_ENTRYPOINT, 0o755),
    errors: (layer) => {
      for (const [code, reason] of Object.entries(HAPROXY_ERRORS))
        layer.file(
          `/usr/local/etc/haproxy/errors/${code}.http`,
          `HTTP/1.0 ${code} ${reason}\r\nCache-Control: no-cache\r\nConnection: close\r\n` +
            `Content-Type: text/html\r\n\r\n<html><body><h1>${code} ${reason}</h1>\n</body></html>\n`,
        );
    },
  },
  releases: `
2.8.3 2.8 2 lts latest; 2023-09-07T11:13:22Z; debian:bullseye 103.4/40.8; alpine:3.18 25.9/10.6; SHA=9ecc6ffe67a977d1ed279107bbdab790d73ae2a626bc38eee23fa1f6786a759e
2.4.24 2.4; 2023-08-19; debian:bullseye 97.9/38.8; alpine:3.18 23.2/9.6
2.3.21 2.3; 2022-07-27; debian:bullseye 97/38.4; alpine:3.16 23/9.5
2.0.31 2.0; 2023-02-14; debian:bullseye 95/37.8; alpine:3.17 22/9.1
1.8.30 1.8 1; 2022-11-12; debian:bullseye 89.6/35.6; alpine:3.16 19/7.9
1.7.14 1.7; 2021-03-30; debian:buster 85/33.8; alpine:3.13 17/7.2
`,
};

const REGISTRY_CONFIG = `version: 0.1
log:
  fields:
    service: registry
storage:
  cache:
    blobdescriptor: inmemory
  filesystem:
    rootdirectory: /var/lib/registry
http:
  addr: :5000
  headers:
    X-Content-Type-Options: [nosniff]
health:
  storagedriver:
    enabled: true
    interval: 10s
    threshold: 3
`;
const REGISTRY_ENTRYPOINT = `#!/bin/sh

set -e

case "$1" in
    *.yaml|*.yml) set -- registry serve "$@" ;;
    serve|garbage-collect|help|-*) set -- registry "$@" ;;
esac

exec "$@"
`;

const registry: Family = {
  name: 'registry',
  flavours: {
    alpine: {
      base: 'alpine:%',
      endings: [''],
      recipe: `
RUN apk add --no-cache ca-certificates
  349184 285696 /etc/ssl/certs/:0
until 2.6: RUN apk add --no-cache apache2-utils
  460000 190000 /usr/bin/htpasswd
RUN set -eux; \tversion='%V%'; \twget -O registry.tar.gz \
"https://github.com/distribution/distribution/releases/download/v$version/registry_$version_linux_amd64.tar.gz"; \tregistry --version
  rest /bin/registry
COPY ./config-example.yml /etc/docker/registry/config.yml
  295 398 &config
VOLUME [/var/lib/registry]
EXPOSE 5000
COPY docker-entrypoint.sh /entrypoint.sh
  155 214 &entry
ENTRYPOINT ["/entrypoint.sh"]
CMD ["/etc/docker/registry/config.yml"]`,
    },
  },
  fills: {
    config: (layer) => layer.file('/etc/docker/registry/config.yml', REGISTRY_CONFIG),
    distributionConfig: (layer) => layer.file('/etc/distribution/config.yml', REGISTRY_CONFIG),
    entry: (layer) => layer.file('/entrypoint.sh', REGISTRY_ENTRYPOINT, 0o755),
  },
  releases: `
2.8.3 2.8 2 latest; 2023-10-02T18:42:41Z; alpine:3.18 25.4/10.2
2.7.1 2.7 2.7.0; 2021-11-12; alpine:3.11 26.2/10.3
2.6.2 2.6; 2018-01-10; alpine:3.4 33.3/11.6
`,
};

/** The frontend's other tags share one image here, because only the tag decides what a Dockerfile may contain. */
const MORE_FRONTENDS = [
  ...Array.from({ length: 25 }, (_, i) => [`1.${i + 2}`, `1.${i + 2}.0`]).flat(),
  ...'1.2.1 1.3.1 1.4.1 1.4.2 1.4.3 1.5.1 1.7.1 1.8.1 1.11.1 1.12.1 1.14.1 1.15.1 1.17.1'.split(
    ' ',
  ),
]
  .flatMap((tag) => (/^1\.[2-5]$/.test(tag) ? `${tag}-labs` : [tag, `${tag}-labs`]))
  .join(' ');

/**
 * The Dockerfile frontend: the image that a `# syntax` line names. It is meant to be run by BuildKit, and
 * doesn't work as an ordinary container.
 */
const frontend: Family = {
  name: 'docker/dockerfile',
  flavours: {
    on: {
      base: 'scratch',
      endings: [''],
      recipe: `
COPY /dockerfile-frontend /bin/dockerfile-frontend
  rest /bin/dockerfile-frontend
ENTRYPOINT ["/bin/dockerfile-frontend"]`,
    },
  },
  releases: `1.5.2 1.5 1.4 1.3 1.2 1.1 1.0 1 labs 1-labs latest ${MORE_FRONTENDS}; 2023-01-31T19:54:51Z; on: 31.137792/11.542637`,
};

export const SERVERS: readonly Family[] = [httpd, redis, memcached, haproxy, registry, frontend];
