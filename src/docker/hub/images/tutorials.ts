/** Images popularized by tutorials: demos, Docker's own sample applications, and tools for learners. */
import { FLASK_APPS } from './flask-apps.ts';
import type { Fills } from './layer-files.ts';
import type { Family } from './recipe.ts';
import { GETTING_STARTED, HELLO_SITE, STATIC_SITE } from './lesson-pages.ts';

/** Defines an image that has no variants (such as `-alpine`), so its tags get no suffix. */
export function plain(
  name: string,
  base: string,
  recipe: string,
  releases: string,
  fills: Fills = {},
): Family {
  return { name, flavours: { on: { base, endings: [''], recipe } }, releases, fills };
}

const WHOAMI = `
COPY /usr/share/zoneinfo /usr/share/zoneinfo
  1717332 407211 /usr/share/zoneinfo/:0
COPY /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
  215454 122471 /etc/ssl/certs/:0
COPY whoami /
  rest /whoami=traefik-whoami
LABEL org.opencontainers.image.title=whoami
LABEL org.opencontainers.image.version=%V%
ENTRYPOINT ["/whoami"]
EXPOSE 80`;

/** The recipe for an image that adds a single program to an empty image or a base image. */
const alone = (path: string, program: string, port: string) => `
COPY ${path.slice(1)} ${path}
  rest ${path}=${program}
EXPOSE ${port}
ENTRYPOINT ["${path}"]`;

const VISUALIZER = `
WORKDIR /app
  0 32 /app/:0
COPY . .
  rest /sbin/tini=docker-init /usr/local/bin/node=swarm-visualizer
ENV MS=1000 CTX_ROOT=/
EXPOSE 8080
HEALTHCHECK node /app/healthcheck.js || exit 1
ENTRYPOINT ["/sbin/tini", "--"]
CMD ["node", "server.js"]`;

const VOTE = `
WORKDIR /usr/local/app
  0 32 /usr/local/app/:0
RUN pip install --no-cache-dir -r requirements.txt
  rest /usr/local/bin/gunicorn=voting-vote
ENV OPTION_A=%A%
ENV OPTION_B=%B%
EXPOSE 80
CMD ["gunicorn", "app:app", "-b", "0.0.0.0:80", "--log-file", "-", "--access-logfile", "-", \
"--workers", "4", "--keep-alive", "0"]`;
const RESULT = `
WORKDIR /usr/local/app
  0 32 /usr/local/app/:0
COPY . .
  rest /usr/bin/tini=docker-init /usr/local/bin/node=voting-result
ENV PORT=80
EXPOSE 80
ENTRYPOINT ["/usr/bin/tini", "--"]
CMD ["node", "server.js"]`;
const WORKER = `
WORKDIR /app
  0 32 /app/:0
COPY /app .
  rest /usr/bin/dotnet=voting-worker
ENTRYPOINT ["dotnet", "Worker.dll"]`;

/** The voting application, as Docker and Bret Fisher's courses publish it. */
function votingApp(prefix: string): Family[] {
  return [
    plain(
      `${prefix}_vote`,
      'python:%-slim',
      VOTE,
      `
latest; 2023-04-13; on:3.11 157/56; A=Cats B=Dogs
before; 2017-04-28; on:3.11 157/56; A=Cats B=Dogs
after; 2017-04-28; on:3.11 157/56; A=Java B=.NET`,
    ),
    plain(
      `${prefix}_result`,
      'node:%-slim',
      RESULT,
      `latest before after; 2023-04-13; on:18 262/84`,
    ),
    plain(
      `${prefix}_worker`,
      'debian:%-slim',
      WORKER,
      `latest dotnet java; 2023-04-13; on:bullseye 193/74`,
    ),
  ];
}

const TOOLBOX =
  'ab conntrack ctop curl dig drill ethtool file fping git host http iftop ip iperf iperf3 iptables ipvsadm jq ' +
  'mtr nc netstat nft ngrep nmap nslookup openssl ping socat ss ssh strace tcpdump tshark vim';
const toolPaths = [
  ...TOOLBOX.split(' ').map((name) => `/usr/bin/${name}`),
  '/bin/bash /bin/zsh /usr/sbin/brctl /sbin/bridge',
].join(' ');

export const TUTORIALS: readonly Family[] = [
  ...['traefik/whoami', 'containous/whoami', 'emilevauge/whoami'].map((name) =>
    plain(
      name,
      'scratch',
      WHOAMI,
      `1.10.1 latest v1.10.1 v1.10; 2023-04-12T14:13:41Z; on: 6.62/2.9`,
    ),
  ),
  // Ryuk has many tags because the Testcontainers library for each language pins a different version.
  plain(
    'testcontainers/ryuk',
    'scratch',
    alone('/bin/ryuk', 'ryuk', '8080'),
    `0.14.0 0.13.0 0.12.0 0.11.0 0.10.2 0.9.0 0.8.1 0.8.0 0.7.0 0.6.0 0.5.1 0.4.0 0.3.4 latest; 2025-08-26; on: 7.4/3.2`,
  ),
  plain(
    'jwilder/whoami',
    'scratch',
    alone('/app/http', 'jwilder-whoami', '8000'),
    `latest; 2017-10-28; on: 10.1/4.3`,
  ),
  plain(
    'nginxdemos/hello',
    'nginx:%-alpine',
    `
COPY hello.conf /etc/nginx/conf.d/
  1200 600 &site`,
    `latest 0.3 plain-text; 2022-11-08; on:1.23 41.2/16.7`,
    { site: (layer) => layer.file('/etc/nginx/conf.d/default.conf', HELLO_SITE) },
  ),
  plain(
    'hashicorp/http-echo',
    'scratch',
    alone('/http-echo', 'http-echo', '5678'),
    `latest 1.0 1.0.0 0.2.3; 2023-06-20; on: 7.4/3.5`,
  ),
  plain(
    'hello-world',
    'scratch',
    `
COPY hello /
  rest /hello
CMD ["/hello"]`,
    `latest linux; 2023-05-04T17:37:03.872958712Z; on: 0.013256/0.002457`,
  ),
  plain(
    'stefanprodan/podinfo',
    'alpine:%',
    `
COPY podinfo .
  rest /home/app/podinfo=podinfo
WORKDIR /home/app
  0 32
EXPOSE 9898
CMD ["./podinfo"]`,
    `6.5.3 6.5.0 latest; 2023-11-10; on:3.18 133/41.6`,
  ),
  ...['dockersamples/visualizer', 'manomarks/visualizer', 'bretfisher/visualizer'].map((name) =>
    plain(name, 'node:%-alpine', VISUALIZER, `latest stable; 2021-06-23; on:12 168/57.2`),
  ),
  ...votingApp('dockersamples/examplevotingapp'),
  ...votingApp('bretfisher/examplevotingapp'),
  plain(
    'docker/getting-started',
    'nginx:%-alpine',
    `
COPY /app/site /usr/share/nginx/html
  rest &site`,
    `latest pwd; 2022-12-19; on:1.23 47/18.7`,
    {
      site: (layer) => layer.file('/usr/share/nginx/html/index.html', GETTING_STARTED),
    },
  ),
  plain(
    'katacoda/docker-http-server',
    'scratch',
    `ENV VERSION=%TAG%${alone('/app', 'katacoda-server', '80')}`,
    `
latest v1; 2016-10-14; on: 5.7/2.2; TAG=v1
v2; 2016-10-14; on: 5.7/2.2; TAG=v2`,
  ),
  ...['tutum/hello-world', 'dockercloud/hello-world'].map((name) =>
    plain(
      name,
      'alpine:%',
      `
COPY www /www
  rest /run.sh=tutum-hello
EXPOSE 80
CMD ["/run.sh"]`,
      `latest; 2017-01-18; on:3.4 17.8/8.1`,
    ),
  ),
  plain(
    'training/webapp',
    'ubuntu:%',
    `
COPY . /opt/webapp
  rest /usr/bin/python=python2-with-flask &greeting
WORKDIR /opt/webapp
EXPOSE 5000
CMD ["python", "app.py"]`,
    `latest; 2015-05-27; on:14.04 349/125`,
    FLASK_APPS,
  ),
  plain(
    'docker/whalesay',
    'ubuntu:%',
    `
COPY docker.cow /usr/local/share/cows/default.cow
  rest /usr/local/bin/cowsay
WORKDIR /cowsay
CMD ["/bin/bash"]`,
    `latest; 2015-05-25; on:14.04 247/91`,
  ),
  ...['dockersamples/static-site', 'seqvence/static-site'].map((name) =>
    plain(
      name,
      'nginx:%',
      `
ENV AUTHOR=Docker
WORKDIR /usr/share/nginx/html
COPY Hello_docker.html /usr/share/nginx/html
  rest &site
CMD ["/bin/sh", "-c", "cd /usr/share/nginx/html && sed -e s/Docker/\\"$AUTHOR\\"/ \
Hello_docker.html > index.html ; nginx -g 'daemon off;'"]`,
      `latest; 2016-03-17; on:1.9 190.7/73.4`,
      { site: (layer) => layer.file('/usr/share/nginx/html/Hello_docker.html', STATIC_SITE) },
    ),
  ),
  plain(
    'nicolaka/netshoot',
    'alpine:%',
    `
RUN set -ex     && apk add --no-cache     bash bind-tools curl iperf iperf3 jq nmap tcpdump
  rest ${toolPaths}
USER root
WORKDIR /root
  0 32
CMD ["zsh"]`,
    `latest v0.11 v0.12; 2023-03-19; on:3.18 480/180`,
  ),
  plain(
    'curlimages/curl',
    'alpine:%',
    `
RUN adduser -u 100 -D curl_user
  1200 700 user:curl_user:100
COPY curl /usr/bin/curl
  rest /usr/bin/curl &entry
USER curl_user
ENTRYPOINT ["/entrypoint.sh"]
CMD ["curl"]`,
    `8.4.0 latest; 2023-10-11; on:3.18 17.3/7.4`,
    {
      entry: (layer) =>
        layer.file(
          '/entrypoint.sh',
          '#!/bin/sh\nset -e\n\ncase "$1" in\n  -* | *://*) set -- curl "$@" ;;\nesac\n\nexec "$@"\n',
          0o755,
        ),
    },
  ),
];
