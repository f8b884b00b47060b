/**
 * Other images that tutorials mention. They can be found, pulled, inspected and scheduled like any other, but
 * except for traefik and those in `SIMULATED`, their programs are not simulated. A server's container keeps
 * running and reports what it is; a tool's container reports that and exits.
 *
 * Line format: name; tags; date; size in MB (unpacked/compressed); base; the command with its arguments;
 * ports; volumes.
 */
import { NOTES_LABEL, incomplete } from '../../../api/index.ts';
import { parseDate, wordTable } from '../../../lib/base/index.ts';
import type { Family } from './recipe.ts';
import { linesOf } from './releases.ts';

const TABLE = `
adminer; 4.8.1 4 standalone latest; 2023-10-20; 250/98; alpine:3.18; /usr/local/bin/php -S [::]:8080 -t /var/www/html; 8080
caddy; 2.7.5 2.7 2 alpine latest; 2023-10-19; 50.3/19.8; alpine:3.18; /usr/bin/caddy run --config /etc/caddy/Caddyfile --adapter caddyfile; 80 443 443/udp 2019
cassandra; 4.1.3 4.1 4 latest; 2023-10-03; 360/155; ubuntu:jammy; /opt/cassandra/bin/cassandra -f; 7000 7001 7199 9042 9160; /var/lib/cassandra
cassandra; 3.11.16 3.11 3; 2023-08-20; 334/142; ubuntu:jammy; /opt/cassandra/bin/cassandra -f; 7000 7001 7199 9042 9160; /var/lib/cassandra
consul; 1.15.4 1.15; 2023-07-07; 155/55; alpine:3.18; /bin/consul agent -dev -client 0.0.0.0; 8300 8301 8301/udp 8302 8500 8600 8600/udp; /consul/data
couchdb; 3.3.2 3.3 3 latest; 2023-09-21; 213/86; debian:bullseye-slim; /opt/couchdb/bin/couchdb; 5984 4369 9100; /opt/couchdb/data
drupal; 10.1.6 10.1 10 latest; 2023-11-08; 606/188; debian:bookworm-slim; /usr/local/bin/apache2-foreground; 80
drupal; 9.5.11 9.5 9; 2023-10-19; 605/188; debian:bookworm-slim; /usr/local/bin/apache2-foreground; 80
drupal; 8.9.20 8.9 8; 2021-11-17; 458/161; debian:bullseye-slim; /usr/local/bin/apache2-foreground; 80
eclipse-mosquitto; 2.0.18 2.0 2 latest; 2023-09-28; 17.2/6.6; alpine:3.18; /usr/sbin/mosquitto -c /mosquitto/config/mosquitto.conf; 1883; /mosquitto/data /mosquitto/log
elasticsearch; 8.11.0 7.17.14 7.17.9 6.0.1 6.1.4 6.2.4 6.3.2; 2023-11-07; 1410/730; ubuntu:focal; /usr/share/elasticsearch/bin/elasticsearch; 9200 9300
fluentd; v1.16-1 latest; 2023-08-01; 43/17; alpine:3.18; /usr/bin/fluentd; 24224 5140
ghost; 5.73.1 5.73 5 latest; 2023-11-09; 570/174; debian:bookworm-slim; /usr/local/bin/node current/index.js; 2368; /var/lib/ghost/content
ghost; 5.73.1-alpine 5-alpine alpine; 2023-11-09; 508/147; alpine:3.18; /usr/local/bin/node current/index.js; 2368; /var/lib/ghost/content
ghost; 4.48.9 4.48 4; 2022-11-22; 481/142; debian:bullseye-slim; /usr/local/bin/node current/index.js; 2368; /var/lib/ghost/content
ghost; 3.42.9 3.42 3; 2022-10-05; 443/130; debian:bullseye-slim; /usr/local/bin/node current/index.js; 2368; /var/lib/ghost/content
influxdb; 2.7.3 2.7 2 latest; 2023-10-20; 391/142; debian:bookworm-slim; /usr/local/bin/influxd; 8086; /var/lib/influxdb2
influxdb; 1.8.10 1.8; 2023-10-20; 308/112; debian:bookworm-slim; /usr/bin/influxd; 8086; /var/lib/influxdb
jetty; 12.0.3 12.0 12 jdk17 12-jdk17 latest; 2023-10-31; 470/200; eclipse-temurin:17-jdk; /usr/local/bin/jetty-start; 8080
jetty; 9.4.53 9.4 9 9-jre8 9.4-jre8 9-jdk17 9.4-jdk17; 2023-10-31; 470/200; eclipse-temurin:17-jdk; /usr/local/bin/jetty-start; 8080
solr; 9.4.0 9.4 9 latest; 2023-10-20; 580/270; eclipse-temurin:17-jre; /opt/solr/docker/scripts/docker-entrypoint.sh solr-foreground; 8983; /var/solr
elixir; 1.15.7 1.15 1 latest; 2023-10-20; 1570/590; buildpack-deps:bookworm; /usr/local/bin/iex
swift; 5.9.1 5.9 5 latest; 2023-10-20; 2690/880; ubuntu:jammy; /usr/bin/swift
r-base; 4.3.2 latest; 2023-11-01; 850/310; debian:trixie; /usr/bin/R
joomla; 5.0.0 5.0 5 latest; 2023-10-17; 690/213; debian:bookworm-slim; /usr/local/bin/apache2-foreground; 80; /var/www/html
kibana; 8.11.0 7.17.14; 2023-11-07; 1030/400; ubuntu:focal; /usr/share/kibana/bin/kibana; 5601
logstash; 8.11.0 7.17.14; 2023-11-07; 760/420; ubuntu:focal; /usr/share/logstash/bin/logstash; 5044 9600
mongo-express; 1.0.0 1.0 1 latest; 2023-10-04; 182/61; alpine:3.18; /usr/local/bin/node app; 8081
nats; 2.10.5 2.10 2 latest; 2023-11-09; 16.2/6.9; scratch; /nats-server --config nats-server.conf; 4222 8222 6222
neo4j; 5.13.0 5.13 5 community latest; 2023-10-24; 545/265; debian:bullseye-slim; /var/lib/neo4j/bin/neo4j console; 7473 7474 7687; /data /logs
nextcloud; 27.1.3 27.1 27 apache stable latest; 2023-11-02; 1140/360; debian:bookworm-slim; /usr/local/bin/apache2-foreground; 80; /var/www/html
phpmyadmin; 5.2.1 5.2 5 apache latest; 2023-09-20; 559/175; debian:bookworm-slim; /usr/local/bin/apache2-foreground; 80
redmine; 5.0.6 5.0 5 latest; 2023-10-11; 562/189; debian:bookworm-slim; /usr/local/bin/rails server -b 0.0.0.0; 3000; /usr/src/redmine/files
sonarqube; 9.9.3-community 9.9-community lts community latest; 2023-11-06; 617/330; ubuntu:jammy; /opt/sonarqube/docker/sonar.sh; 9000; /opt/sonarqube/data
telegraf; 1.28.4 1.28 latest; 2023-11-02; 456/139; debian:bookworm-slim; /usr/bin/telegraf; 8125/udp 8092/udp 8094
traefik; v2.10.5 2.10.5 v2.10 2.10 v2 latest; 2023-10-11; 153/44; alpine:3.18; /usr/local/bin/traefik; 80
traefik; v2.9.10 v2.9 2.9; 2023-04-06; 135/38; alpine:3.17; /usr/local/bin/traefik; 80
traefik; v2.5.7 v2.5 2.5; 2022-01-20; 97/30; alpine:3.14; /usr/local/bin/traefik; 80
traefik; v2.4.14 v2.4 2.4; 2021-08-17; 92/28; alpine:3.14; /usr/local/bin/traefik; 80
traefik; v2.2.11 v2.2 2.2; 2020-09-07; 78/24; alpine:3.12; /usr/local/bin/traefik; 80
traefik; v1.7.34-alpine v1.7-alpine 1.7-alpine alpine; 2021-12-10; 92/27; alpine:3.15; /usr/local/bin/traefik; 80
traefik; v3.0.0-beta4 v3.0; 2023-10-11; 161/46; alpine:3.18; /usr/local/bin/traefik; 80
traefik; v1.7.34 v1.7 1.7; 2021-12-10; 86/25; scratch; /traefik; 80
vault; 1.13.3; 2023-06-09; 255/84; alpine:3.18; /bin/vault server -dev; 8200; /vault/logs /vault/file
wordpress; 6.4.1-fpm 6-fpm fpm; 2023-11-09; 734/229; debian:bookworm-slim; /usr/local/sbin/php-fpm; 9000; /var/www/html
zookeeper; 3.9.1 3.9 latest; 2023-10-11; 303/120; ubuntu:jammy; /apache-zookeeper-3.9.1-bin/bin/zkServer.sh start-foreground; 2181 2888 3888 8080; /data /datalog /logs
zookeeper; 3.5.9 3.5; 2022-06-23; 258/101; debian:bullseye-slim; /apache-zookeeper-3.5.9-bin/bin/zkServer.sh start-foreground; 2181 2888 3888 8080; /data /datalog /logs
bitnami/wordpress; 6 latest; 2023-11-14; 682/222; debian:bookworm-slim; /opt/bitnami/scripts/wordpress/run.sh; 8080 8443
confluentinc/cp-kafka; 7.5.6 latest; 2023-10-06; 846/408; debian:bookworm-slim; /etc/confluent/docker/run; 9092; /var/lib/kafka/data
containrrr/watchtower; 1.7.1 latest; 2023-11-12; 14.7/6; scratch; /watchtower; 8080
gitlab/gitlab-ce; 16.5.1-ce.0 9.1.0-ce.0 11.11.0-ce.0 12.10.14-ce.0 13.12.15-ce.0 14.10.5-ce.0 15.11.13-ce.0 16.11.10-ce.0 17.5.2-ce.0 latest; 2023-10-31; 2950/1100; ubuntu:jammy; /assets/wrapper; 22 80 443; /etc/gitlab /var/log/gitlab /var/opt/gitlab
google/cadvisor; v0.33.0 latest; 2019-02-26; 69.6/24.6; alpine:3.8; /usr/bin/cadvisor -logtostderr; 8080
grafana/grafana; 10.2.9 latest; 2023-10-24; 399/111; alpine:3.18; /usr/share/grafana/bin/grafana server; 3000
jenkins/jenkins; 2.426.1-lts 2.426.1 2.426.1-lts-jdk17 2.426.1-jdk17 2.426 2.414.3-lts 2.401.1-lts 2.387.3-lts 2.375.1-lts 2.346.3-lts 2.319.1-lts 2.303.1-lts 2.289.1-lts 2.263.4-lts 2.204.1-lts lts lts-jdk11 lts-jdk17 lts-jdk21 lts-alpine lts-slim alpine slim jdk11 jdk17 jdk21 centos latest; 2023-11-15; 475/265; debian:bookworm-slim; /usr/local/bin/jenkins.sh; 8080 50000; /var/jenkins_home
minio/minio; latest edge RELEASE.2019-02-26T19-51-46Z RELEASE.2021-06-17T00-10-46Z RELEASE.2023-11-11T08-14-41Z RELEASE.2024-11-07T00-52-20Z; 2023-11-11; 148/53; scratch; /usr/bin/minio; 9000; /data
portainer/agent; 2.19.1 latest; 2023-09-20; 166/60; scratch; /app/agent; 9001
portainer/portainer; 1.24.2 latest; 2021-01-04; 170/71; scratch; /portainer; 9000; /data
portainer/portainer-ce; 2.19.5 latest alpine linux-amd64 lts sts; 2023-09-20; 279/99; scratch; /portainer; 8000 9000 9443; /data
prom/alertmanager; v0.26.0 latest; 2023-08-23; 69.7/31; busybox:1.36; /bin/alertmanager; 9093; /alertmanager
prom/node-exporter; v1.6.1 latest; 2023-07-17; 22.8/12; busybox:1.36; /bin/node_exporter; 9100
prom/prometheus; v2.47.2 latest; 2023-10-11; 245/97; busybox:1.36; /bin/prometheus --config.file=/etc/prometheus/prometheus.yml; 9090; /prometheus
swarmpit/swarmpit; 1.9 latest; 2020-05-21; 282/138; debian:buster-slim; /usr/bin/java -jar swarmpit.jar; 8080
bitnami/redis; 7.2 latest; 2023-11-15; 95/34; debian:bookworm-slim; /opt/bitnami/scripts/redis/run.sh; 6379
bitnami/nginx; 1.25 latest; 2023-11-15; 95/34; debian:bookworm-slim; /opt/bitnami/scripts/nginx/run.sh; 8080 8443
bitnami/kafka; 3.6 latest; 2023-11-15; 565/328; debian:bookworm-slim; /opt/bitnami/scripts/kafka/run.sh; 9092
certbot/certbot; v2.7.4 latest; 2023-11-01; 101/37; alpine:3.18; /usr/local/bin/certbot; 80 443; /etc/letsencrypt /var/lib/letsencrypt
dpage/pgadmin4; 7.8 7 latest; 2023-10-19; 474/150; alpine:3.18; /entrypoint.sh; 80 443; /var/lib/pgadmin
jc21/nginx-proxy-manager; 2.10.4 2 latest; 2023-07-28; 1030/310; debian:buster-slim; /init; 80 81 443; /data /etc/letsencrypt
jwilder/nginx-proxy; 1.4.0 alpine latest; 2023-10-30; 167/62; debian:bookworm-slim; /app/docker-entrypoint.sh forego start -r; 80
odoo; 17.0 17 latest; 2023-11-08; 1530/520; ubuntu:jammy; /entrypoint.sh odoo; 8069 8071 8072; /mnt/extra-addons /var/lib/odoo
odoo; 13.0 13; 2022-10-12; 1400/480; debian:buster; /entrypoint.sh odoo; 8069 8071 8072; /mnt/extra-addons /var/lib/odoo
phpmyadmin/phpmyadmin; 5.2.1 latest; 2023-09-20; 559/175; debian:bookworm-slim; /usr/local/bin/apache2-foreground; 80
wurstmeister/kafka; 2.13-2.8.1 2.12-2.5.0 2.12-2.3.0 2.11-1.1.0 2.11-0.11.0.3 1.1.0 1.0.0 latest; 2022-01-03; 468/200; alpine:3.11; /usr/bin/start-kafka.sh; 9092; /kafka
alpine/git; v2.40.1 latest; 2023-05-11; 50/19; alpine:3.18; /usr/bin/git; ; /git
alpine/socat; 1.7.4.4 latest; 2023-05-10; 9.4/4; alpine:3.18; /usr/bin/socat
ealen/echo-server; 0.7.0 latest; 2022-11-28; 128/45; alpine:3.16; /usr/local/bin/node webserver.js; 80
hashicorp/consul; 1.17.0 latest; 2023-11-14; 186/66; alpine:3.18; /bin/consul agent -dev -client 0.0.0.0; 8300 8301 8301/udp 8302 8500 8600 8600/udp; /consul/data
hashicorp/vault; 1.15.2 latest; 2023-11-09; 420/151; alpine:3.18; /bin/vault server -dev; 8200; /vault/logs /vault/file
jenkins; 2.60.3 latest; 2018-07-17; 696/310; debian:stretch; /usr/local/bin/jenkins.sh; 8080 50000; /var/jenkins_home
kennethreitz/httpbin; latest; 2018-10-24; 534/200; ubuntu:18.04; /usr/local/bin/gunicorn -b 0.0.0.0:80 httpbin:app -k gevent; 80
mendhak/http-https-echo; 31 latest; 2023-10-20; 165/57; alpine:3.18; /usr/local/bin/node ./index.js; 8080 8443
byrnedo/alpine-curl; 0.1.8 0.1.7 0.1 latest; 2019-02-15; 6.9/3.4; alpine:3.9; /usr/bin/curl
progrium/stress; latest; 2014-07-28; 282/105; ubuntu:14.04; /usr/bin/stress
swarm; 1.2.9 latest; 2018-05-18; 13/5.4; scratch; /swarm --help; 2375
`;

/** Images that expose ports but don't run a server by default. */
const TOOLS = ['traefik', 'certbot/certbot', 'swarm'];

/** Images whose programs are simulated, each with the paths of those programs. */
const SIMULATED: Readonly<Record<string, string>> = wordTable({
  'alpine/git': '/usr/bin/git',
  'alpine/socat': '/usr/bin/socat',
  'byrnedo/alpine-curl': '/usr/bin/curl',
  'progrium/stress': '/usr/bin/stress',
  'ghcr.io/astral-sh/uv': '/uv /uvx',
  'kennethreitz/httpbin': '/usr/local/bin/gunicorn=httpbin',
});

/** The `WORKDIR` of images that run a command-line tool. Users mount their project at that path. */
const WORKDIRS: Readonly<Record<string, string>> = wordTable({
  'alpine/git': '/git',
});

/** Matches the path of a shell. An image with such a command uses the shell from its base image. */
const SHELLS = /^\/(?:usr\/)?bin\/(?:ba)?sh$/;

export function familyOf(line: string): Family {
  const [name = '', tags = '', date = '', sizes = '', base = '', run = '', ports = '', volumes] =
    line.split(';').map((part) => part.trim());
  const [program = '', ...words] = run.split(' ');
  const open = ports.split(' ').filter((port) => /^\d+$/.test(port));
  const isServer = open.length > 0 && !TOOLS.includes(name) && SIMULATED[name] === undefined;
  // By default, give the executable a placeholder implementation. Otherwise it would run any simulated
  // program that happens to have the same name.
  const real = name === 'traefik' ? '&traefik' : SIMULATED[name];
  const own = real ?? `${program}=${name.replace(/.*\//, '')}-image`;
  const isShell = SHELLS.test(program) && !isServer;
  const copy = `COPY . ${program.slice(0, program.lastIndexOf('/') + 1)}`;
  const recipe = [
    copy,
    `  rest ${isServer ? '&server' : isShell ? '' : own}`,
    ...(isServer && !name.endsWith('/nginx-proxy')
      ? [`LABEL ${NOTES_LABEL}=${incomplete(`${name} is a placeholder`)}`]
      : []),
    ...(name in WORKDIRS ? [`WORKDIR ${WORKDIRS[name]}`] : []),
    ...(volumes === undefined ? [] : [`VOLUME [${volumes}]`]),
    ...(ports === '' ? [] : [`EXPOSE ${ports}`]),
    ...(isShell ? [] : [`ENTRYPOINT ["${program}"]`]),
    ...(isShell ? [`CMD ["${program}"]`] : []),
    ...(words.length === 0 ? [] : [`CMD ${JSON.stringify(words).replaceAll(',', ', ')}`]),
  ];
  return {
    name,
    isPlaceholder: real === undefined,
    flavours: { on: { base, endings: [''], recipe } },
    fills: {
      server: (layer) => layer.server(program, name, open),
      // The simulated Traefik reads its version from its executable's second line.
      traefik: (layer, { V = '' }) =>
        layer.file(program, `#!drydock traefik\n${V.replace(/^v/, '')}\n`, 0o755),
    },
    releases: [`${tags}; ${date}; on: ${sizes}`, ...seriesOf(name, sizes)].join('\n'),
  };
}

/**
 * Version lists. Each entry has a repository, its tag prefix, the dates of its first and last release, and
 * the last patch release of every minor version. The earlier patch releases get tags too.
 */
const SERIES = `
prom/prometheus v 2016-07-18 2024-10-22 1.0.2 1.1.3 1.2.3 1.3.1 1.4.1 1.5.3 1.6.3 1.7.2 1.8.2 \
2.0.0 2.1.0 2.2.1 2.3.2 2.4.3 2.5.0 2.6.1 2.7.2 2.8.1 2.9.2 2.10.0 2.11.2 2.12.0 2.13.1 2.14.0 \
2.15.2 2.16.0 2.17.2 2.18.2 2.19.3 2.20.1 2.21.0 2.22.2 2.23.0 2.24.1 2.25.2 2.26.1 2.27.1 \
2.28.1 2.29.2 2.30.4 2.31.2 2.32.1 2.33.5 2.34.0 2.35.0 2.36.2 2.37.9 2.38.0 2.39.2 2.40.7 \
2.41.0 2.42.0 2.43.1 2.44.0 2.45.6 2.46.0 2.47.1 2.48.1 2.49.1 2.50.1 2.51.2 2.52.0 2.53.5 \
2.54.1 2.55.1 3.0.1 3.1.0 3.2.1 3.3.1 3.4.2 3.5.0
prom/alertmanager v 2016-11-01 2025-07-07 0.5.1 0.6.2 0.7.1 0.8.0 0.9.1 0.10.0 0.11.0 0.12.0 \
0.13.0 0.14.0 0.15.3 0.16.2 0.17.0 0.18.0 0.19.0 0.20.0 0.21.0 0.22.2 0.23.0 0.24.0 0.25.0 \
0.27.0 0.28.1
prom/node-exporter v 2016-11-01 2025-04-01 0.13.0 0.14.0 0.15.2 0.16.0 0.17.0 0.18.1 1.0.1 1.1.2 \
1.2.2 1.3.1 1.4.1 1.5.0 1.6.0 1.7.0 1.8.2 1.9.1
grafana/grafana = 2016-10-31 2025-06-17 4.0.2 4.1.2 4.2.0 4.3.2 4.4.3 4.5.2 4.6.5 5.0.4 5.1.5 \
5.2.4 5.3.4 5.4.5 6.0.2 6.1.6 6.2.5 6.3.7 6.4.5 6.5.3 6.6.2 6.7.6 7.0.6 7.1.5 7.2.3 7.3.10 7.4.5 \
7.5.17 8.0.7 8.1.8 8.2.7 8.3.11 8.4.11 8.5.27 9.0.9 9.1.8 9.2.20 9.3.16 9.4.17 9.5.21 10.0.13 \
10.1.10 10.2.8 10.3.12 10.4.19 11.0.11 11.1.13 11.2.10 11.3.7 11.4.5 11.5.5 11.6.2 12.0.1
ghcr.io/astral-sh/uv = 2024-02-20 2025-10-21 0.1.45 0.2.37 0.3.5 0.4.30 0.5.31 0.6.17 0.7.22 0.8.24 \
0.9.5
google/cadvisor v 2016-10-01 2019-02-26 0.24.1 0.25.0 0.26.1 0.27.4 0.28.5 0.29.2 0.30.2 0.31.0 \
0.32.0 0.45.0 0.47.2 0.49.1
portainer/portainer-ce = 2020-08-31 2025-05-01 2.0.1 2.1.1 2.5.1 2.6.3 2.9.3 2.11.1 2.13.1 \
2.14.2 2.15.1 2.16.2 2.17.1 2.18.4 2.19.4 2.20.3 2.21.5 2.22.0 2.27.6
confluentinc/cp-kafka = 2017-11-28 2024-10-21 4.0.3 4.1.4 5.0.4 5.1.4 5.2.5 5.3.8 5.4.10 5.5.12 \
6.0.15 6.1.15 6.2.15 7.0.16 7.1.14 7.2.12 7.3.10 7.4.7 7.5.5 7.6.3 7.7.1 7.8.0
`;

function seriesOf(name: string, sizes: string): string[] {
  const line = linesOf(SERIES).find((own) => own.startsWith(`${name} `));
  if (line === undefined) return [];
  const [, mark = '', first = '', last = '', ...versions] = line.split(' ');
  const from = parseDate(first);
  const to = parseDate(last);
  return versions.map((version, i) => {
    const day = new Date(from + ((to - from) * i) / Math.max(1, versions.length - 1));
    const patch = Number(version.slice(version.lastIndexOf('.') + 1));
    const earlier = patch > 0 ? ` 0..${patch - 1}` : '';
    const tag = `${mark === '=' ? '' : mark}${version}`;
    return `${tag}${earlier}; ${day.toISOString().slice(0, 10)}; on: ${sizes}`;
  });
}

export const OTHERS: readonly Family[] = linesOf(TABLE).map(familyOf);
