/** Images from well-known courses: DockerCoins, docker-curriculum.com, Docker Mastery, and Drydock's own labs. */
import { SHOP_PROGRAM } from '../../../api/index.ts';
import type { Family } from './recipe.ts';
import { FLASK_APPS } from './flask-apps.ts';
import { STATIC_SITE, WELCOME } from './lesson-pages.ts';
import { unprivilegedFiles } from './nginx.ts';
import { plain } from './tutorials.ts';

/** Defines a `dockercoins` image, whose program is run by an interpreter. */
const coins = (name: string, base: string, path: string, words: string, size: string): Family =>
  plain(
    `dockercoins/${name}`,
    base,
    `
COPY ${words.split(' ')[1]} /
  rest ${path}=coins-${name}
CMD ${JSON.stringify(words.split(' ')).replace(',', ', ')}
EXPOSE 80`,
    `v0.1 latest; 2020-08-21; on: ${size}`,
  );

const SEARCH = `
ENV PATH=/usr/share/elasticsearch/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ENV ELASTICSEARCH_VERSION=%V%
RUN set -ex; \tapt-get install -y --no-install-recommends "elasticsearch=$ELASTICSEARCH_VERSION"
  rest /usr/share/elasticsearch/bin/elasticsearch=elasticsearch-2
WORKDIR /usr/share/elasticsearch
VOLUME [/usr/share/elasticsearch/data]
EXPOSE 9200 9300
CMD ["elasticsearch"]`;

export const COURSES: readonly Family[] = [
  coins('rng', 'python:3.8-alpine', '/usr/local/bin/python', 'python rng.py', '62/23'),
  coins('worker', 'python:3.8-alpine', '/usr/local/bin/python', 'python worker.py', '64/24'),
  coins('webui', 'node:12-alpine', '/usr/local/bin/node', 'node webui.js', '97/33'),
  coins('hasher', 'alpine:3.12', '/usr/local/bin/ruby', 'ruby hasher.rb', '253/82'),
  plain(
    'wordpress',
    'php:%-apache',
    `
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tghostscript; \t\
docker-php-ext-install -j "$(nproc)" mysqli
  rest /usr/local/bin/docker-entrypoint.sh=wordpress
VOLUME [/var/www/html]
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["apache2-foreground"]`,
    `
6.4.1 6.4 6 apache php8.2 php8.2-apache latest; 2023-11-09; on:8.2 739/231
6.2.2 6.2; 2023-05-20; on:8.0 615/207
5.9.3 5.9 5 php7.4 php7.4-apache; 2022-04-06; on:7.4 605/204
5.7.2 5.7; 2021-06-24; on:7.4 551/187
4.9.8 4.9 4 php7.2-apache; 2018-12-06; on:7.2 438/157
4.7.5 4.7 php7.1-apache; 2017-06-01; on:7.1 430/154`,
  ),
  ...['vfarcic', 'dockerflow'].flatMap((owner) =>
    [
      ['docker-flow-proxy', 'flow-proxy', '80 443 8080'],
      ['docker-flow-swarm-listener', 'flow-listener', '8080'],
    ].map(([name, program, ports]) =>
      plain(
        `${owner}/${name}`,
        'alpine:%',
        `COPY ${name} /usr/local/bin/\n  rest /usr/local/bin/${name}=${program}\nEXPOSE ${ports}\nCMD ["${name}"]`,
        'latest; 2018-04-06; on:3.7 24/9',
      ),
    ),
  ),
  plain('elasticsearch', 'debian:%', SEARCH, `2.4.6 2.4 2; 2018-09-05; on:jessie 486/206`),
  plain(
    'nginxinc/nginx-unprivileged',
    'nginx:%',
    `
RUN sed -i -e 's,listen       80;,listen       8080;,' /etc/nginx/conf.d/default.conf
  1200 600 &site
EXPOSE 8080
USER 101`,
    `
1.25.3 1.25 mainline latest; 2023-10-25; on:1.25 186.9/70.7
1.25-alpine mainline-alpine alpine; 2023-10-25; on:1.25-alpine 42.7/17.6
1.24.0 1.24 stable; 2023-04-11; on:1.24 142.1/57.3`,
    { site: unprivilegedFiles },
  ),
  plain(
    'crccheck/hello-world',
    'busybox:%',
    `
COPY index.html /www/index.html
  rest &page
EXPOSE 8000
HEALTHCHECK nc -z localhost 8000
CMD ["/bin/sh", "-c", "trap \\"exit 0;\\" TERM INT; httpd -v -p 8000 -h /www -f & wait"]`,
    `latest; 2020-04-22; on:1.28 4.38/2.28`,
    { page: (layer) => layer.file('/www/index.html', '<pre>\nHello World\n</pre>\n') },
  ),
  plain(
    'docker/welcome-to-docker',
    'nginx:%-alpine',
    'COPY /app/build /usr/share/nginx/html\n  rest &site',
    'latest; 2023-11-07; on:1.25 43.5/17.9',
    { site: (layer) => layer.file('/usr/share/nginx/html/index.html', WELCOME) },
  ),
  plain(
    'prakhar1989/static-site',
    'nginx:%',
    `
COPY Hello_docker.html /usr/share/nginx/html/index.html
  rest &site
EXPOSE 443`,
    `latest; 2016-01-04; on:1.9 190.8/73.4`,
    { site: (layer) => layer.file('/usr/share/nginx/html/index.html', STATIC_SITE) },
  ),
  plain(
    'prakhar1989/catnip',
    'python:%-alpine',
    `
WORKDIR /usr/src/app
COPY . .
  rest /usr/local/bin/python=python-with-flask &cats
EXPOSE 5000
CMD ["python", "./app.py"]`,
    `latest; 2021-06-27; on:3.8 60/22`,
    FLASK_APPS,
  ),
  plain(
    'lab/shop',
    'python:%-alpine',
    'COPY shop.py /\n  rest &shop\nEXPOSE 80\nCMD ["python", "/shop.py"]',
    `latest; 2025-01-06; on:3.13 44.502/16.701`,
    { shop: (layer) => layer.file('/shop.py', SHOP_PROGRAM) },
  ),
  plain(
    'polinux/stress',
    'alpine:%',
    'RUN apk add --update bash g++ make curl && make install\n  rest /usr/local/bin/stress /bin/bash',
    `latest 1.0.4; 2020-05-12; on:3.11 9.8/4.1`,
  ),
  plain(
    'ajeetraina/hellowhale',
    'nginx:%',
    'COPY html /usr/share/nginx/html\n  rest &site',
    `latest; 2018-01-22; on:1.13 109/44.5`,
    {
      site: (layer) =>
        layer.file('/usr/share/nginx/html/index.html', '<h1>Hello Docker Whale!</h1>\n'),
    },
  ),
  plain(
    'jpetazzo/clock',
    'busybox:%',
    `CMD ["/bin/sh", "-c", "while date; do sleep 1; done"]`,
    `latest; 2018-01-23; on:1.28 4.37/2.27`,
  ),
  // An exercise in debugging: nginx exits without output, because the folder of its PID file is missing.
  plain(
    'jpetazzo/crashtest',
    'alpine:%',
    `
RUN apk add nginx
  rest /usr/sbin/nginx &settings
CMD ["/bin/sh", "-c", "nginx 2>>/var/log/nginx/error.log"]`,
    'latest; 2018-01-23; on:3.7 7/3',
    {
      settings(layer) {
        layer.file('/etc/nginx/nginx.conf', 'daemon off;\npid /run/nginx/nginx.pid;\nevents {}\n');
        layer.file('/var/log/nginx/error.log', '');
      },
    },
  ),
  plain(
    'bash',
    'alpine:%',
    `
ENV _BASH_VERSION=%V%
RUN set -eux; \tapk add --no-cache --virtual .build-deps gcc make; \tmake install; \tbash --version
  rest /usr/local/bin/bash
COPY docker-entrypoint.sh /usr/local/bin/
  403 340 &entry
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["bash"]`,
    `5.2.21 5.2 5 latest; 2023-11-11; on:3.18 14.1/6.5`,
    {
      entry: (layer) =>
        layer.file(
          '/usr/local/bin/docker-entrypoint.sh',
          '#!/usr/local/bin/bash\nset -e\n\ncase "$1" in\n  -*) set -- bash "$@" ;;\nesac\n\nexec "$@"\n',
          0o755,
        ),
    },
  ),
];
