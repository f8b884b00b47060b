/**
 * The `docker` image: the CLI, for containers that mount the host's socket. Docker in Docker is not
 * simulated, so the image's own daemon only prints a message that says so.
 */
import type { Family } from './recipe.ts';

const DAEMON_ENTRYPOINT = `#!/bin/sh
set -eu

# Nothing, or only flags: the daemon is meant.
if [ "$#" -eq 0 ] || [ "\${1#-}" != "$1" ]; then
  set -- dockerd "$@"
fi
if [ "$1" = dockerd ]; then
  exec "$@"
fi
exec docker-entrypoint.sh "$@"
`;

const CLIENT_ENTRYPOINT = `#!/bin/sh
set -eu

# Flags and commands of docker do not need its name.
if [ "\${1#-}" != "$1" ] || docker help "$1" > /dev/null 2>&1; then
  set -- docker "$@"
fi
exec "$@"
`;

const CLIENT = `
RUN apk add --no-cache ca-certificates openssh-client git
  rest /usr/bin/ssh /usr/bin/git
ENV DOCKER_VERSION=%V%
RUN set -eux; wget -O docker.tgz "https://download.docker.com/linux/static/stable/x86_64/docker-%V%.tgz"; docker --version
  68000000 26000000 /usr/local/bin/docker=%CLIENT%
ENV DOCKER_TLS_CERTDIR=/certs
RUN mkdir /certs /certs/client && chmod 1777 /certs /certs/client
  0 200 /certs/client/
COPY docker-entrypoint.sh /usr/local/bin/
  1100 900 &client`;

export const docker: Family = {
  name: 'docker',
  flavours: {
    dind: {
      base: 'alpine:%',
      endings: ['', '-dind'],
      recipe: `${CLIENT}
COPY dockerd-entrypoint.sh /usr/local/bin/
  3200 1600 &daemon
VOLUME [/var/lib/docker]
EXPOSE 2375 2376
ENTRYPOINT ["dockerd-entrypoint.sh"]`,
    },
    cli: {
      base: 'alpine:%',
      endings: ['-cli'],
      recipe: `${CLIENT}
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["sh"]`,
    },
  },
  fills: {
    client: (layer) => layer.file('/usr/local/bin/docker-entrypoint.sh', CLIENT_ENTRYPOINT, 0o755),
    daemon: (layer) =>
      layer
        .file('/usr/local/bin/dockerd-entrypoint.sh', DAEMON_ENTRYPOINT, 0o755)
        .server('/usr/local/bin/dockerd', 'docker', ['2375', '2376']),
  },
  releases: `
24.0.7 24.0 24 latest; 2023-10-27; dind:3.18 331/119; cli:3.18 170/60; CLIENT=docker-28
20.10.24 20.10 20; 2023-04-05; dind:3.17 262/88; cli:3.17 160/56; CLIENT=docker
19.03.15 19.03 19; 2021-10-13; dind:3.13 236/79; cli:3.13 150/52; CLIENT=docker
`,
};
