/**
 * The official postgres, mysql, mariadb, mongo and rabbitmq images. Their entrypoint scripts are simulated as
 * programs.
 */
import type { LayerBuilder } from '../../content/index.ts';
import type { Values } from './layer-files.ts';
import POSTGRES_PROGRAMS from './postgres-programs.json' with { type: 'json' };
import { onAlpine, onDebian, type Family, type Flavour } from './recipe.ts';

const POSTGRES_END = `
RUN set -eux; \tcp -v %SHARE%/postgresql.conf.sample %SHARE%/postgresql.conf.sample.orig; \tsed \
-ri "s!^#?(listen_addresses)\\s*=.*!\\1 = '*'!" %SHARE%/postgresql.conf.sample
  57821 9892 &sample
RUN mkdir -p /var/run/postgresql && chown -R postgres:postgres /var/run/postgresql && chmod 3777 \
/var/run/postgresql
  0 129 /run/postgresql/:%UID%:3777
since 18: ENV PGDATA=/var/lib/postgresql/%MAJOR%/docker
since 18: VOLUME [/var/lib/postgresql]
until 17: ENV PGDATA=/var/lib/postgresql/data
until 17: RUN mkdir -p "$PGDATA" && chown -R postgres:postgres "$PGDATA" && chmod 1777 "$PGDATA"
  0 168 /var/lib/postgresql/:%UID%:1777 /var/lib/postgresql/data/:%UID%:1777
until 17: VOLUME [/var/lib/postgresql/data]
COPY docker-entrypoint.sh /usr/local/bin/
  13480 4790 /usr/local/bin/docker-entrypoint.sh=postgres-entrypoint
ENTRYPOINT ["docker-entrypoint.sh"]
STOPSIGNAL SIGINT
EXPOSE 5432
CMD ["postgres"]`;

const inPlace = (text: string, share: string, uid: number) =>
  text.replaceAll('%SHARE%', share).replaceAll('%UID%', String(uid));

const POSTGRES_DEBIAN = `
RUN set -eux; \tgroupadd -r postgres --gid=999; \tuseradd -r -g postgres --uid=999 \
--home-dir=/var/lib/postgresql --shell=/bin/bash postgres
  9024 1163 user:postgres:999:/var/lib/postgresql:/bin/bash /var/lib/postgresql/:999:1777
RUN set -ex; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tgnupg \t; \trm \
-rf /var/lib/apt/lists/*
  10108928 4526080 /usr/bin/gpg
ENV GOSU_VERSION=1.16
RUN set -eux; \twget -O /usr/local/bin/gosu \
"https://github.com/tianon/gosu/releases/download/$GOSU_VERSION/gosu-amd64"; \tgosu nobody true
  4130816 1445888 /usr/local/bin/gosu
RUN set -eux; \tapt-get install -y --no-install-recommends locales; \tlocaledef -i en_US -c -f \
UTF-8 -A /usr/share/locale/locale.alias en_US.UTF-8
  25145344 8060928 /usr/bin/locale
ENV LANG=en_US.utf8
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tlibnss-wrapper \
\t\txz-utils \t\tzstd \t; \trm -rf /var/lib/apt/lists/*
  4419584 1287168 /usr/bin/xz
RUN mkdir /docker-entrypoint-initdb.d
  0 116 /docker-entrypoint-initdb.d/:0
RUN set -ex; \tkey='B97B0AFCAA1A47F044F244A07FCC7D46ACCC4CF8'; \tgpg --batch --keyserver \
keyserver.ubuntu.com --recv-keys "$key"
  3137 3143 /usr/local/share/keyrings/:0
ENV PG_MAJOR=%MAJOR%
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/lib/postgresql/%MAJOR%/bin
ENV PG_VERSION=%V%-1.pgdg%PGDG%+1
RUN set -ex; \t\texport PYTHONDONTWRITEBYTECODE=1; \tapt-get install -y --no-install-recommends \
"postgresql-$PG_MAJOR=$PG_VERSION"; \tpostgres --version
  rest &debian${inPlace(POSTGRES_END, '/usr/share/postgresql', 999)}`;

const POSTGRES_ALPINE = `
RUN set -eux; \taddgroup -g 70 -S postgres; \tadduser -u 70 -S -D -G postgres -H -h \
/var/lib/postgresql -s /bin/sh postgres
  4795 1289 user:postgres:70:/var/lib/postgresql /var/lib/postgresql/:70:1777
ENV LANG=en_US.utf8
RUN mkdir /docker-entrypoint-initdb.d
  0 149 /docker-entrypoint-initdb.d/:0
ENV PG_MAJOR=%MAJOR%
ENV PG_VERSION=%V%
ENV PG_SHA256=%SHA%
RUN set -eux; \t\twget -O postgresql.tar.bz2 \
"https://ftp.postgresql.org/pub/source/v$PG_VERSION/postgresql-$PG_VERSION.tar.bz2"; \techo \
"$PG_SHA256 *postgresql.tar.bz2" | sha256sum -c -; \tmake install-world-bin; \tpostgres --version
  rest &alpine /bin/bash /sbin/su-exec=gosu${inPlace(POSTGRES_END, '/usr/local/share/postgresql', 70)}`;

function postgresPrograms(layer: LayerBuilder, folder: string, major = ''): void {
  for (const [name, range] of Object.entries(POSTGRES_PROGRAMS)) {
    const [first, last] = range.split('-');
    if (Number(major) >= Number(first) && Number(major) <= Number(last || Infinity))
      layer.program(`${folder}/${name}`);
  }
}

const postgres: Family = {
  name: 'postgres',
  flavours: { debian: onDebian(POSTGRES_DEBIAN), alpine: onAlpine(POSTGRES_ALPINE) },
  fills: {
    debian: (layer, { MAJOR }) =>
      postgresPrograms(layer, `/usr/lib/postgresql/${MAJOR}/bin`, MAJOR),
    alpine: (layer, { MAJOR }) => postgresPrograms(layer, '/usr/local/bin', MAJOR),
    sample: (layer) =>
      layer.file(
        '/usr/share/postgresql/postgresql.conf.sample',
        "listen_addresses = '*'\nmax_connections = 100\nshared_buffers = 128MB\n",
      ),
  },
  releases: `
16.4 2..3; 2024-08-08; debian:bookworm 432/159.5; alpine:3.19 242/89; MAJOR=16 PGDG=120
16.1 0..0 16 latest; 2023-11-09T20:04:26Z; debian:bookworm 431.8/159.3; alpine:3.18 239.8/88.1; MAJOR=16 PGDG=120 SHA=ce3c4d85d19b0121fe0d3f8ef1fa601f71989e86f8a66f7dc3ad546dd5564fec
17.2 17; 2024-11-21; debian:bookworm 434.9/161.2; alpine:3.20 278.4/107.4; MAJOR=17 PGDG=120
15.5 0..4 15; 2023-11-09T20:04:26Z; debian:bookworm 424.8/156.9; alpine:3.18 237.5/87; MAJOR=15 PGDG=120 SHA=8f53aa95d78eb8e82536ea46b68187793b42bba3b4f65aa342f540b23c9b10a6
14.10 0..9 14; 2023-11-09; debian:bookworm 421.9/155.8; alpine:3.18 235.6/86.5; MAJOR=14 PGDG=120 SHA=c99431c48e9d470b0d0ab946eb2141a3cd19130c2fb4dc4b3284a7774ecc8399
13.13 0..12 13; 2023-11-09; debian:bookworm 418.8/154.6; alpine:3.18 238.4/88.4; MAJOR=13 PGDG=120 SHA=8af69c2599047a2ad246567d68ec4131aef116954d8c3e469e9789080b37a474
12.17 0..16 12; 2023-11-09; debian:bookworm 411/151.5; alpine:3.18 232.9/86.2; MAJOR=12 PGDG=120 SHA=93e8e1b23981d5f03c6c5763f77b28184c1ce4db7194fa466e2edb65d9c1c5f6
11.22 0..21 11; 2023-11-09; debian:bookworm 327.4/113.9; alpine:3.18 225.5/84.3; MAJOR=11 PGDG=120 SHA=2cb7c97d7a0d7278851bbc9c61f467b69c094c72b81740b751108e7892ebe1f0
10.23 0..22 10; 2022-11-12; debian:bullseye 273/98; alpine:3.16 80.2/31.7; MAJOR=10 PGDG=110 SHA=94a4b2528372458e5662c18d406629266667c437198160a18cdfd2c4a4d6eee9
9.6.24 0..23 9.6 9; 2022-02-01; debian:bullseye 200.4/74.9; alpine:3.15 36.1/14.1; MAJOR=9.6 PGDG=110 SHA=aeb7a196be3ebed1a7476ef565f39722187c108dd47da7489be9c4fcae982ace
9.5.25 9.5; 2021-02-11; debian:stretch 197/74; alpine:3.13 36.1/14; MAJOR=9.5 PGDG=90
9.4.26 9.4; 2020-02-14; debian:stretch 250.2/92.8; alpine:3.11 36.7/14.2; MAJOR=9.4 PGDG=90
`,
};

const MYSQL_END = `
VOLUME [/var/lib/mysql]
COPY docker-entrypoint.sh /usr/local/bin/
  13891 4793 /usr/local/bin/docker-entrypoint.sh=mysql-entrypoint
RUN ln -s usr/local/bin/docker-entrypoint.sh /entrypoint.sh # backwards compat
  34 121 /entrypoint.sh->usr/local/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 3306 33060`;

const MYSQL_FOLDERS =
  '/var/lib/mysql/:999:1777 /run/mysqld/:999:1777 /etc/mysql/conf.d/:0 /docker-entrypoint-initdb.d/:0';

const mysqlOn = (base: string, endings: readonly string[]): Flavour => ({
  base,
  endings,
  recipe: `
RUN set -eux; \tgroupadd --system --gid 999 mysql; \tuseradd --system --uid 999 --gid 999 \
--home-dir /var/lib/mysql --no-create-home mysql
  2590 856 user:mysql:999:/var/lib/mysql:/sbin/nologin
ENV GOSU_VERSION=1.16
RUN set -eux; \tcurl -fL -o /usr/local/bin/gosu \
"https://github.com/tianon/gosu/releases/download/$GOSU_VERSION/gosu-amd64"; \tgosu nobody true
  2370000 984000 /usr/local/bin/gosu
RUN set -eux; \tinstall_packages \t\tbzip2 \t\tgzip \t\topenssl \t\txz \t\tzstd \t\tfindutils
  18700000 4600000 /usr/bin/openssl
ENV MYSQL_MAJOR=%MINOR%
ENV MYSQL_VERSION=%V%-1.%EL%
RUN set -eux; \tinstall_packages "mysql-community-server-minimal-$MYSQL_VERSION"; \tmkdir -p \
/var/lib/mysql /var/run/mysqld; \tmysqld --version; \tmysql --version
  rest /usr/sbin/mysqld /usr/bin/mysql /usr/bin/mysqladmin /usr/bin/mysqldump ${MYSQL_FOLDERS}
ENV MYSQL_SHELL_VERSION=%SHELL%
RUN set -eux; \tinstall_packages "mysql-shell-$MYSQL_SHELL_VERSION"; \tmysqlsh --version
  214000000 60000000 /usr/bin/mysqlsh${MYSQL_END}
CMD ["mysqld"]`,
});

const mysql: Family = {
  name: 'mysql',
  flavours: {
    oracle: mysqlOn('oraclelinux:%-slim', ['', '-oracle']),
    debian: mysqlOn('debian:%-slim', ['', '-debian']),
    only: mysqlOn('debian:%-slim', ['-debian']),
  },
  releases: `
8.2.0 8.2 innovation latest; 2023-10-25; oracle:8 619.2/174.6; EL=el8 SHELL=8.2.1-1.el8
8.4.3 8.4 8 lts; 2024-10-15; oracle:9 601.1/170.6; EL=el9 SHELL=8.4.3-1.el9
8.0.35 11..34 8.0; 2023-10-25; oracle:8 591.1/171.5; only:bullseye 599/170; EL=el8 SHELL=8.0.35-1.el8
5.7.44 10..43 5.7 5; 2023-10-25; oracle:7 501.3/140.5; EL=el7 SHELL=8.0.35-1.el7
5.6.51 5.6; 2021-12-21; debian:buster 303/100.6; EL=debian9
5.5.62 5.5; 2019-01-23; debian:stretch 205/66; EL=debian9
`,
};

/** Adds the MySQL command names as symlinks to MariaDB's commands. MariaDB 11 removed these names. */
function oldNames(layer: LayerBuilder, { V = '' }: Values): void {
  if (Number.parseInt(V, 10) > 10) return;
  layer.symlink('/usr/sbin/mysqld', 'mariadbd').symlink('/usr/bin/mysql', 'mariadb');
  layer.symlink('/usr/bin/mysqladmin', 'mariadb-admin');
  layer.symlink('/usr/bin/mysqldump', 'mariadb-dump');
}

const mariadb: Family = {
  name: 'mariadb',
  flavours: {
    ubuntu: {
      base: 'ubuntu:%',
      endings: ['', '-%'],
      recipe: `
RUN groupadd -r mysql && useradd -r -g mysql mysql --home-dir /var/lib/mysql
  4630 1810 user:mysql:999:/var/lib/mysql
ENV GOSU_VERSION=1.14
RUN set -eux; \tapt-get update; \tDEBIAN_FRONTEND=noninteractive apt-get install -y \
--no-install-recommends \t\tca-certificates \t\tgpg \t\tpwgen \t\ttzdata
  17800000 6900000 /usr/local/bin/gosu /usr/bin/gpg
RUN mkdir /docker-entrypoint-initdb.d
  0 115 /docker-entrypoint-initdb.d/:0
ENV LANG=C.UTF-8
LABEL org.opencontainers.image.title=MariaDB Database
LABEL org.opencontainers.image.version=%V%
ENV MARIADB_VERSION=1:%V%+maria~%UBU%
RUN set -ex; \tapt-get update; \tapt-get install -y --no-install-recommends \
mariadb-server="$MARIADB_VERSION" mariadb-backup socat
  rest /usr/sbin/mariadbd /usr/bin/mariadb=mysql /usr/bin/mariadb-admin=mysqladmin \
/usr/bin/mariadb-dump=mysqldump &names \
${MYSQL_FOLDERS}
VOLUME [/var/lib/mysql]
COPY healthcheck.sh /usr/local/bin/healthcheck.sh
  8300 2800 /usr/local/bin/healthcheck.sh=mariadb-healthcheck
COPY docker-entrypoint.sh /usr/local/bin/
  24900 7600 /usr/local/bin/docker-entrypoint.sh=mysql-entrypoint
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 3306
CMD ["mariadbd"]`,
    },
  },
  fills: { names: oldNames },
  releases: `
11.1.2 11.1 latest; 2023-10-13; ubuntu:jammy 404.6/121.6; UBU=ubu2204
11.4.4 11.4 11 lts; 2024-11-05; ubuntu:noble 407.1/119.5; UBU=ubu2404
10.11.5 2..4 10.11 10; 2023-10-13; ubuntu:jammy 402.8/121.1; UBU=ubu2204
10.6.15 1..14 10.6; 2023-10-13; ubuntu:focal 395.4/121.3; UBU=ubu2004
10.5.22 1..21 10.5; 2023-10-13; ubuntu:focal 394.5/120.3; UBU=ubu2004
10.4.31 2..30 10.4; 2023-10-13; ubuntu:focal 389.3/119.6; UBU=ubu2004
10.2.44 4..43 10.2; 2022-05-21; ubuntu:bionic 370/114; UBU=bionic
10.1.48 1..47 10.1; 2021-02-20; ubuntu:bionic 354/112; UBU=bionic
10.3.39 4..38 10.3; 2023-05-10; ubuntu:focal 382.6/117.9; UBU=ubu2004
`,
};

const mongo: Family = {
  name: 'mongo',
  flavours: {
    ubuntu: {
      base: 'ubuntu:%',
      endings: ['', '-%'],
      recipe: `
RUN set -eux; \tgroupadd --gid 999 --system mongodb; \tuseradd --uid 999 --system --gid mongodb \
--home-dir /data/db mongodb; \tmkdir -p /data/db /data/configdb
  4627 1805 user:mongodb:999:/data/db /data/db/:999 /data/configdb/:999
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tca-certificates \
\t\tgnupg \t\tjq \t\tnumactl \t\tprocps
  7741440 2928128 /usr/bin/jq /usr/bin/numactl
ENV GOSU_VERSION=1.16
ENV JSYAML_VERSION=3.13.1
RUN set -ex; \t\tsavedAptMark="$(apt-mark showmanual)"; \twget -O /usr/local/bin/gosu \
"https://github.com/tianon/gosu/releases/download/$GOSU_VERSION/gosu-amd64"
  4268032 1468416 /usr/local/bin/gosu
RUN mkdir /docker-entrypoint-initdb.d
  0 116 /docker-entrypoint-initdb.d/:0
RUN set -ex; \tgpg --batch --keyserver keyserver.ubuntu.com --recv-keys "$key"; \tgpg --batch \
--export "$key" > /etc/apt/keyrings/mongodb.gpg
  1163 1103 /etc/apt/keyrings/:0
ARG MONGO_PACKAGE=mongodb-org
ARG MONGO_REPO=repo.mongodb.org
ENV MONGO_PACKAGE=mongodb-org MONGO_REPO=repo.mongodb.org
ENV MONGO_MAJOR=%MINOR%
RUN |2 MONGO_PACKAGE=mongodb-org MONGO_REPO=repo.mongodb.org /bin/sh -c echo "deb [ \
signed-by=/etc/apt/keyrings/mongodb.gpg ] http://$MONGO_REPO/apt/ubuntu \
$MONGO_PACKAGE/$MONGO_MAJOR multiverse" | tee "/etc/apt/sources.list.d/mongodb-org.list"
  116 262 /etc/apt/sources.list.d/:0
ENV MONGO_VERSION=%V%
RUN |2 MONGO_PACKAGE=mongodb-org MONGO_REPO=repo.mongodb.org /bin/sh -c set -x \t&& export \
DEBIAN_FRONTEND=noninteractive \t&& apt-get install -y $MONGO_PACKAGE=$MONGO_VERSION
  rest /usr/bin/mongod /usr/bin/mongos /usr/bin/mongodump /usr/bin/mongorestore \
/usr/bin/mongostat /usr/bin/mongoimport /usr/bin/mongoexport &shell
VOLUME [/data/db /data/configdb]
ENV HOME=/data/db
COPY docker-entrypoint.sh /usr/local/bin/
  14267 4698 /usr/local/bin/docker-entrypoint.sh=mongo-entrypoint
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 27017
CMD ["mongod"]`,
    },
  },
  fills: { shell: mongoShell },
  releases: `
7.0.3 0..2 7.0 7 latest; 2023-11-09T17:01:36Z; ubuntu:jammy 757.8/256
6.0.11 1..10 6.0 6; 2023-11-09; ubuntu:jammy 703.2/241.5
5.0.22 0..21 5.0 5; 2023-11-09; ubuntu:focal 661.6/236.4
4.4.25 0..24 4.4 4; 2023-11-09; ubuntu:focal 429.5/154.6
4.2.24 0..23 4.2; 2023-05-11; ubuntu:bionic 388.2/136.3
4.0.28 0..27 4.0; 2022-02-25; ubuntu:xenial 430/160
3.4.24 3.4; 2020-01-23; ubuntu:xenial 431/158
3.2.21 3.2; 2018-10-16; ubuntu:xenial 345/126
3.6.23 3.6 3; 2021-04-15; ubuntu:xenial 451.6/164.1
`,
};

/** Adds the MongoDB shells: the legacy `mongo` before version 6, and `mongosh` from version 5. */
function mongoShell(layer: LayerBuilder, { V = '' }: Values): void {
  if (Number.parseInt(V, 10) < 6) layer.program('/usr/bin/mongo');
  if (Number.parseInt(V, 10) > 4) layer.program('/usr/bin/mongosh');
}

const RABBITMQ = `
ENV PATH=/opt/rabbitmq/sbin:/opt/erlang/bin:/opt/openssl/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ENV ERLANG_INSTALL_PATH_PREFIX=/opt/erlang
ENV OPENSSL_INSTALL_PATH_PREFIX=/opt/openssl
COPY /opt/erlang /opt/erlang
  %ERLANG% /opt/erlang/bin/erl
ENV RABBITMQ_DATA_DIR=/var/lib/rabbitmq
RUN set -eux; \tadduser --system --home-dir "$RABBITMQ_DATA_DIR" rabbitmq; \tmkdir -p \
"$RABBITMQ_DATA_DIR" /etc/rabbitmq /var/log/rabbitmq
  4800 1350 user:rabbitmq:999:/var/lib/rabbitmq /var/lib/rabbitmq/:999:777 \
/etc/rabbitmq/conf.d/:999:777 /var/log/rabbitmq/:999:777 /usr/local/bin/gosu
ENV RABBITMQ_VERSION=%V%
ENV RABBITMQ_HOME=/opt/rabbitmq
RUN set -eux; \twget --output-document rabbitmq-server.tar.xz \
"https://github.com/rabbitmq/rabbitmq-server/releases/download/v$RABBITMQ_VERSION/rabbitmq-server-generic-unix-latest-toolchain-$RABBITMQ_VERSION.tar.xz"
  rest /opt/rabbitmq/sbin/rabbitmq-server /opt/rabbitmq/sbin/rabbitmqctl \
/opt/rabbitmq/sbin/rabbitmq-diagnostics /opt/rabbitmq/sbin/rabbitmq-plugins
ENV HOME=/var/lib/rabbitmq
VOLUME [/var/lib/rabbitmq]
ENV LANG=C.UTF-8 LANGUAGE=C.UTF-8 LC_ALL=C.UTF-8
COPY docker-entrypoint.sh /usr/local/bin/
  1600 800 /usr/local/bin/docker-entrypoint.sh=rabbitmq-entrypoint
ENTRYPOINT ["docker-entrypoint.sh"]
EXPOSE 15691 15692 25672 4369 5671 5672
CMD ["rabbitmq-server"]`;
const MANAGEMENT = `
RUN set -eux; \trabbitmq-plugins enable --offline rabbitmq_management; \trm -f \
/etc/rabbitmq/conf.d/20-management_agent.disable_metrics_collector.conf
  20 300 &management
EXPOSE 15671 15672`;
const onUbuntu = RABBITMQ.replace('%ERLANG%', '47100000 36900000');
const onSmall = RABBITMQ.replace('%ERLANG%', '44100000 35600000');

const rabbitmq: Family = {
  name: 'rabbitmq',
  flavours: {
    ubuntu: { base: 'ubuntu:%', endings: [''], recipe: onUbuntu },
    alpine: { base: 'alpine:%', endings: ['-alpine'], recipe: onSmall },
    web: { base: 'ubuntu:%', endings: ['-management'], recipe: onUbuntu + MANAGEMENT },
    small: { base: 'alpine:%', endings: ['-management-alpine'], recipe: onSmall + MANAGEMENT },
  },
  fills: {
    management: (layer) =>
      layer.file('/etc/rabbitmq/enabled_plugins', '[rabbitmq_management,rabbitmq_prometheus].\n'),
  },
  releases: `
3.12.8 3.12 latest; 2023-11-02; ubuntu:jammy 226.4/104.9; alpine:3.18 151.6/82.8; web:jammy 245.8/115.9; small:3.18 168.8/93.3
3.13.7 3.13 3; 2024-08-26; ubuntu:noble 217/98.2; alpine:3.20 142.9/76.7; web:noble 251/115.4; small:3.20 176.5/93.9
3.11.25 3.11; 2023-11-02; ubuntu:jammy 224.6/103.9; alpine:3.18 150.4/81.9; web:jammy 243.4/114.7; small:3.18 167.2/92.3
3.9.29 3.9; 2023-07-31; ubuntu:jammy 221.5/102.5; alpine:3.18 145.1/79.6; web:jammy 239.8/112.9; small:3.18 161.2/89.7
3.8.34 3.8; 2022-08-02; ubuntu:focal 221/104; alpine:3.16 147/80; web:focal 250/118; small:3.16 164/90
`,
};

export const DATABASES: readonly Family[] = [postgres, mysql, mariadb, mongo, rabbitmq];
