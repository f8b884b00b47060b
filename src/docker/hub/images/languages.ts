/** Images for languages other than Python and Node.js: Go, Java, Ruby, PHP and Rust. */
import { wordTable } from '../../../lib/base/index.ts';
import { onAlpine, type Family, type Flavour } from './recipe.ts';

const GO_PATH =
  'ENV PATH=/go/bin:/usr/local/go/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const GO = `
ENV PATH=/usr/local/go/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ENV GOLANG_VERSION=%V%
RUN set -eux; \turl="https://dl.google.com/go/go$GOLANG_VERSION.linux-amd64.tar.gz"; \twget -O \
go.tgz "$url"; \ttar -C /usr/local -xzf go.tgz; \tgo version
  rest /usr/local/go/bin/go /usr/local/go/bin/gofmt &version
since 1.21: ENV GOTOOLCHAIN=local
ENV GOPATH=/go
${GO_PATH}
RUN mkdir -p "$GOPATH/src" "$GOPATH/bin" && chmod -R 1777 "$GOPATH"
  0 126 /go/bin/:0:1777 /go/src/:0:1777
WORKDIR /go
  0 32`;

const golang: Family = {
  name: 'golang',
  flavours: {
    full: {
      base: 'buildpack-deps:%-scm',
      endings: ['', '-%'],
      recipe: `
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tg++ \t\tgcc \
\t\tlibc6-dev \t\tmake \t\tpkg-config \t; \trm -rf /var/lib/apt/lists/*
  246784000 92274688 /usr/bin/g++ /usr/bin/gcc=cc /usr/bin/make /usr/bin/pkg-config${GO}`,
    },
    alpine: onAlpine(`
RUN apk add --no-cache ca-certificates
  349184 285184 /etc/ssl/certs/:0${GO}`),
  },
  fills: { version: (layer, { V }) => layer.file('/usr/local/go/VERSION', `go${V}\n`) },
  releases: `
1.21.4 1.21 1 latest; 2023-11-07T18:33:36Z; full:bookworm 813.5/297; alpine:3.18 219.2/69.7
1.23.4 1.23; 2024-12-03; full:bookworm 838/309; alpine:3.20 246/74
1.22.10 1.22; 2024-12-03; full:bookworm 822/303; alpine:3.20 235/71
1.20.11 1.20; 2023-11-07; full:bookworm 843/306; alpine:3.18 254/101
1.19.13 1.19; 2023-09-06; full:bookworm 845/308; alpine:3.18 352/122
1.18.10 0..9 1.18; 2023-01-11; full:bullseye 965/361; alpine:3.17 330/116
1.17.13 0..12 1.17; 2022-08-02; full:bullseye 942/351; alpine:3.16 314/110
1.16.15 1.16; 2022-03-03; full:buster 918/341; alpine:3.15 302/106
1.15.15 0..14 1.15; 2021-08-05; full:buster 839/316; alpine:3.14 300/103
1.14.15 0..14 1.14; 2021-02-05; full:buster 809/305; alpine:3.13 370/127
1.13.15 0..14 1.13; 2020-08-12; full:buster 803/303; alpine:3.12 369/126
1.12.17 0..16 1.12; 2020-02-13; full:buster 814/306; alpine:3.11 347/120
1.11.13 0..12 1.11; 2019-08-14; full:buster 796/298; alpine:3.10 312/108
1.10.8 0..7 1.10; 2019-01-24; full:stretch 760/289; alpine:3.8 259/92
1.9.7 0..6 1.9; 2018-06-06; full:stretch 750/284; alpine:3.7 238/85
1.8.7 0..6 1.8; 2018-02-08; full:stretch 704/268; alpine:3.6 257/91
`,
};

/** Defines the JDK images. Their compilers are placeholders that report that they are not simulated. */
export function jdk(name: string, releases: string): Family {
  const recipe = `
ENV JAVA_HOME=/opt/java/openjdk
ENV PATH=/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ENV LANG=C.UTF-8
ENV JAVA_VERSION=%V%
RUN set -eux; \tcurl -fL -o openjdk.tgz "$downloadUrl"; \ttar --extract --file openjdk.tgz \
--directory "$JAVA_HOME" --strip-components 1; \tjava --version
  rest /opt/java/openjdk/bin/java /opt/java/openjdk/bin/javac /opt/java/openjdk/bin/jar \
/opt/java/openjdk/bin/jshell /opt/java/openjdk/bin/keytool /opt/java/openjdk/bin/jlink
CMD ["jshell"]`;
  const withFiles = (files: string) =>
    recipe.replace('openjdk/bin/java ', `openjdk/bin/java ${files} `);
  return {
    name,
    flavours: {
      full: { base: 'buildpack-deps:%-scm', endings: ['', '-jdk', '-jre'], recipe },
      slim: { base: 'debian:%-slim', endings: ['-slim', '-jdk-slim', '-jre-slim'], recipe },
      amazon: {
        base: 'amazonlinux:%',
        endings: ['', '-al%', '-al%-jdk'],
        // In the real image, the `alternatives` tool creates this symlink.
        recipe: withFiles('/usr/lib/jvm/java->/opt/java/openjdk'),
      },
      ubuntu: {
        base: 'ubuntu:%',
        endings: ['', '-jdk', '-jdk-%', '-jre'],
        recipe: withFiles('/usr/bin/curl /usr/bin/wget'),
      },
      alpine: { base: 'alpine:%', endings: ['-alpine', '-jdk-alpine', '-jre-alpine'], recipe },
    },
    releases,
  };
}

/** Defines the images for an interpreted language, in full, slim and Alpine variants. */
function interpreter(
  name: string,
  program: string,
  slim: string,
  releases: string,
  others = '',
): Family {
  const recipe = `
ENV LANG=C.UTF-8
ENV ${name.toUpperCase()}_VERSION=%V%
RUN set -eux; \tmake install; \t${program} --version
  rest /usr/local/bin/${program} ${others}
CMD ["${program}"]`;
  return {
    name,
    flavours: {
      full: { base: 'buildpack-deps:%', endings: ['', '-%'], recipe },
      slim: { base: 'debian:%-slim', endings: [slim], recipe },
      alpine: onAlpine(recipe),
    },
    releases,
  };
}

/** The PHP image's entrypoint script. If the first argument is a flag, it runs `php` with the arguments. */
const PHP_ENTRYPOINT =
  '#!/bin/sh\nset -e\n\nif [ "${1#-}" != "$1" ]; then\n\tset -- php "$@"\nfi\n\nexec "$@"\n';

/** Debian's variants keep the tools that build extensions. Alpine's only name them. */
const PHP_PACKAGES = {
  debian: `
ENV PHPIZE_DEPS=autoconf dpkg-dev file g++ gcc libc-dev make pkg-config re2c
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\t$PHPIZE_DEPS \
\t\tca-certificates \t\tcurl \t\txz-utils \t; \trm -rf /var/lib/apt/lists/*
  227000000 76000000 /usr/bin/autoconf /usr/bin/file /usr/bin/g++ /usr/bin/gcc=cc /usr/bin/cc->gcc \
/usr/bin/make /usr/bin/pkg-config /usr/bin/curl /usr/bin/xz`,
  alpine: `
ENV PHPIZE_DEPS=autoconf dpkg-dev dpkg file g++ gcc libc-dev make pkgconf re2c
RUN apk add --no-cache \t\tca-certificates \t\tcurl \t\topenssl \t\ttar \t\txz
  5400000 2700000 /usr/bin/curl /usr/bin/openssl /usr/bin/xz`,
};

const phpOn = (
  base: string,
  endings: readonly string[],
  program: string,
  end: string,
): Flavour => ({
  base,
  endings,
  recipe: `${PHP_PACKAGES[base.startsWith('alpine') ? 'alpine' : 'debian']}
ENV PHP_INI_DIR=/usr/local/etc/php
RUN set -eux; \tmkdir -p "$PHP_INI_DIR/conf.d"; \tmkdir -p /var/www/html; \tchmod 1777 /var/www/html
  0 180 /usr/local/etc/php/conf.d/:0 ${base.startsWith('alpine') ? 'user:www-data:82 /var/www/html/:82' : '/var/www/html/:33'}:1777
ENV PHP_VERSION=%V%
RUN set -eux; \t./configure --with-config-file-path="$PHP_INI_DIR"; \tmake install; \tphp --version
  rest /usr/local/bin/php ${program}
COPY docker-php-ext-* docker-php-entrypoint /usr/local/bin/
  7700 2450 ${PHP_TOOLS} &entry &settings
ENTRYPOINT ["docker-php-entrypoint"]
${end}`,
});
const PHP_TOOLS = ['ext-install', 'ext-enable', 'ext-configure', 'source']
  .map((name) => `/usr/local/bin/docker-php-${name}`)
  .join(' ');
/** PHP-FPM configuration files, for a process pool that listens on port 9000. */
const PHP_SETTINGS: Readonly<Record<string, string>> = wordTable({
  'php-fpm.conf': '[global]\ninclude=etc/php-fpm.d/*.conf\n',
  'php-fpm.d/www.conf':
    '[www]\nuser = www-data\ngroup = www-data\nlisten = 127.0.0.1:9000\npm = dynamic\n' +
    'pm.max_children = 5\npm.start_servers = 2\npm.min_spare_servers = 1\npm.max_spare_servers = 3\n',
  'php-fpm.d/docker.conf': '[global]\nerror_log = /proc/self/fd/2\n\n[www]\nclear_env = no\n',
  'php-fpm.d/zz-docker.conf': '[global]\ndaemonize = no\n\n[www]\nlisten = 9000\n',
});
const PHP_INI = '[PHP]\nengine = On\nshort_open_tag = Off\nmemory_limit = 128M\n';
const PHP_APACHE =
  'STOPSIGNAL SIGWINCH\nWORKDIR /var/www/html\nEXPOSE 80\nCMD ["apache2-foreground"]';
const PHP_FPM = 'WORKDIR /var/www/html\nSTOPSIGNAL SIGQUIT\nEXPOSE 9000\nCMD ["php-fpm"]';
/** The PHP-FPM pool settings that projects often change: the user and the number of worker processes. */
const PHP_POOL = `[www]
user = www-data
group = www-data
listen = 127.0.0.1:9000
pm = dynamic
pm.max_children = 5
pm.start_servers = 2
pm.min_spare_servers = 1
pm.max_spare_servers = 3
`;
const PHP_DOCKER = '[global]\ndaemonize = no\n\n[www]\nlisten = 9000\n';
const PHP_SITE = `<VirtualHost *:80>
	ServerAdmin webmaster@localhost
	DocumentRoot /var/www/html
	ErrorLog \${APACHE_LOG_DIR}/error.log
	CustomLog \${APACHE_LOG_DIR}/access.log combined
</VirtualHost>
`;
const PHP_CLI = 'CMD ["php", "-a"]';

const php: Family = {
  name: 'php',
  flavours: {
    cli: phpOn('debian:%-slim', ['', '-%', '-cli', '-cli-%'], '', PHP_CLI),
    apache: phpOn('debian:%-slim', ['-apache', '-apache-%'], '&apache', PHP_APACHE),
    fpm: phpOn('debian:%-slim', ['-fpm', '-fpm-%'], '&fpm', PHP_FPM),
    alpine: phpOn('alpine:%', ['-alpine', '-alpine%', '-cli-alpine'], '', PHP_CLI),
    small: phpOn('alpine:%', ['-fpm-alpine'], '&fpm', PHP_FPM),
  },
  fills: {
    entry: (layer) => layer.file('/usr/local/bin/docker-php-entrypoint', PHP_ENTRYPOINT, 0o755),
    settings: (layer) => {
      layer.program('/usr/local/bin/pecl');
      for (const kind of ['development', 'production'])
        layer.file(`/usr/local/etc/php/php.ini-${kind}`, PHP_INI);
      for (const [name, text] of Object.entries(PHP_SETTINGS))
        layer.file(`/usr/local/etc/${name}`, text);
    },
    apache: (layer) => {
      layer.server('/usr/local/bin/apache2-foreground', 'PHP', ['80']);
      for (const name of 'a2enmod a2dismod a2ensite a2dissite a2enconf'.split(' '))
        layer.program(`/usr/sbin/${name}`);
      for (const path of ['/usr/sbin/apache2ctl', '/usr/sbin/apachectl', '/etc/init.d/apache2'])
        layer.program(path, 'php-apachectl');
      layer
        .dir('/run/apache2', 0o1777, 33, 33)
        .file('/etc/apache2/ports.conf', 'Listen 80\n')
        .file('/etc/apache2/apache2.conf', 'IncludeOptional sites-enabled/*.conf\n')
        .file('/etc/apache2/sites-available/000-default.conf', PHP_SITE);
    },
    fpm: (layer) =>
      layer
        .server('/usr/local/sbin/php-fpm', 'PHP', ['9000'])
        .file('/usr/local/etc/php-fpm.conf', 'include=etc/php-fpm.d/*.conf\n')
        .file('/usr/local/etc/php-fpm.d/www.conf', PHP_POOL)
        .file('/usr/local/etc/php-fpm.d/zz-docker.conf', PHP_DOCKER),
  },
  releases: `
8.2.12 0..11 8.2 8 latest; 2023-11-01; cli:bookworm 526/180; apache:bookworm 507/177; fpm:bookworm 494/172; alpine:3.18 98/38; small:3.18 83/31
8.3.0 8.3; 2023-11-24; cli:bookworm 530/182; apache:bookworm 511/179; fpm:bookworm 498/174; alpine:3.18 102/39; small:3.18 84/32
8.1.25 0..24 8.1; 2023-11-01; cli:bookworm 519/178; apache:bookworm 500/175; fpm:bookworm 487/170; alpine:3.18 95/37; small:3.18 80/30
8.0.30 0..29 8.0; 2023-11-01; cli:bullseye 492/171; apache:bullseye 473/167; fpm:bullseye 460/163; alpine:3.16 93/36; small:3.16 78/30
7.4.33 0..32 7.4 7; 2022-11-15; cli:bullseye 478/167; apache:bullseye 453/158; fpm:bullseye 443/154; alpine:3.16 78/31; small:3.16 75/29
7.3.33 0..32 7.3; 2021-12-03; cli:bullseye 427/150; apache:bullseye 410/145; fpm:bullseye 400/141; alpine:3.15 77/30; small:3.15 74/29
7.2.34 0..33 7.2; 2020-12-11; cli:buster 398/141; apache:buster 410/145; fpm:buster 398/141; alpine:3.12 80/31; small:3.12 77/30
7.1.33 0..32 7.1; 2019-11-22; cli:buster 391/138; apache:buster 402/142; fpm:buster 390/138; alpine:3.10 75/29; small:3.10 72/28
7.0.33 7.0; 2019-01-10; cli:stretch 358/130; apache:stretch 368/133; fpm:stretch 357/129; alpine:3.7 60/23; small:3.7 58/22
5.6.40 5.6 5; 2019-01-23; cli:stretch 344/124; apache:stretch 355/128; fpm:stretch 344/124; alpine:3.8 58/22; small:3.8 56/21
`,
};

const COMPOSER_COMMANDS =
  'about|archive|audit|browse|bump|check-platform-reqs|clear-cache|clearcache|config|create-project|' +
  'depends|diagnose|dump-autoload|dumpautoload|exec|fund|global|help|i|info|init|install|licenses|list|' +
  'outdated|prohibits|r|reinstall|remove|require|run|run-script|search|self-update|selfupdate|show|' +
  'status|suggests|u|update|upgrade|validate|why|why-not';
/** Passes flags and Composer's own commands to Composer, and runs anything else as a program. */
const COMPOSER_ENTRYPOINT = `#!/bin/sh
case "$1" in
  -*|${COMPOSER_COMMANDS}) exec composer "$@" ;;
esac
exec "$@"
`;

const composer: Family = {
  name: 'composer',
  flavours: {
    alpine: {
      base: 'php:8.2-alpine',
      endings: [''],
      recipe: `
RUN set -eux; \tapk add --no-cache --virtual .composer-rundeps \t\tbash \t\tgit \t\tmake \t\tzip
  rest /bin/bash /usr/bin/git /usr/bin/make /usr/bin/zip
ENV COMPOSER_ALLOW_SUPERUSER=1
ENV COMPOSER_HOME=/tmp
ENV COMPOSER_VERSION=%V%
RUN set -eux; \tphp /tmp/installer.php --install-dir=/usr/bin --filename=composer
  2900000 700000 /usr/bin/composer
COPY docker-entrypoint.sh /docker-entrypoint.sh
  640 420 &entry
WORKDIR /app
  0 93 /app/:0
ENTRYPOINT ["/docker-entrypoint.sh"]
CMD ["composer"]`,
    },
  },
  fills: { entry: (layer) => layer.file('/docker-entrypoint.sh', COMPOSER_ENTRYPOINT, 0o755) },
  releases: '2.6.5 2.6 2 latest; 2023-10-06; alpine: 190/62',
};

export const LANGUAGES: readonly Family[] = [
  golang,
  jdk(
    'openjdk',
    `
18.0.2.1 18 latest; 2022-08-23; full:bullseye 470/232; slim:bullseye 423/216
17.0.2 17.0 17; 2022-04-20; full:bullseye 471/240; slim:bullseye 408/187; alpine:3.15 326/186
11.0.16 11.0 11; 2022-08-02; full:bullseye 654/318; slim:bullseye 424/220
8u342 8; 2022-08-02; full:bullseye 526/246; slim:bullseye 296/110; alpine:3.9 105/70.7`,
  ),
  jdk(
    'eclipse-temurin',
    `
21.0.1_12 21 latest; 2023-11-07; ubuntu:jammy 439/213; alpine:3.18 334/176
17.0.9_9 17; 2023-11-07; ubuntu:jammy 407/193; alpine:3.18 302/156
11.0.21_9 11; 2023-11-07; ubuntu:jammy 392/195; alpine:3.18 286/159`,
  ),
  interpreter(
    'ruby',
    'irb',
    '-slim',
    `
3.2.2 3.2 3 latest; 2023-11-01; full:bookworm 989/369; slim:bookworm 198/74; alpine:3.18 89/36
3.1.4 3.1; 2023-11-01; full:bookworm 985/367; slim:bookworm 195/73; alpine:3.18 85/35
3.0.6 3.0; 2023-11-01; full:bullseye 888/342; slim:bullseye 179/69; alpine:3.16 73/30
2.6.10 2.6; 2022-04-20; full:bullseye 843/326; slim:bullseye 152/59; alpine:3.15 51/20
2.5.9 2.5; 2021-10-12; full:buster 843/325; slim:buster 150/57; alpine:3.13 49/19
2.7.8 2.7 2; 2023-04-12; full:bullseye 861/333; slim:bullseye 169/66; alpine:3.16 57/23`,
    '/usr/local/bin/ruby /usr/local/bin/gem /usr/local/bin/bundle /usr/local/bin/irb /usr/local/bin/rake /usr/local/bundle/:0:1777',
  ),
  php,
  composer,
  {
    name: 'gcc',
    flavours: {
      full: {
        base: 'buildpack-deps:%',
        endings: ['', '-%'],
        recipe: `
ENV GCC_VERSION=%V%
RUN set -ex; \t/usr/src/gcc/configure \t\t--disable-multilib \t\t--enable-languages=c,c++,fortran,go; \tmake install-strip
  rest /usr/local/bin/gcc=cc /usr/local/bin/g++ /usr/local/bin/cc->gcc /usr/local/bin/c++->g++
CMD ["bash"]`,
      },
    },
    releases: '13.2.0 13.2 13 latest; 2023-11-01; full:bookworm 1430/545',
  },
  interpreter(
    'perl',
    'perl',
    '-slim',
    `
5.38.0 5.38 5 stable latest; 2023-11-01; full:bookworm 892/337; slim:bookworm 141/54
5.36.1 5.36; 2023-11-01; full:bookworm 892/337; slim:bookworm 141/54`,
  ),
  interpreter(
    'rust',
    'cargo',
    '-slim',
    `1.73.0 1.73 1 latest; 2023-10-12; full:bookworm 1430/540; slim:bookworm 795/275; alpine:3.18 843/287`,
    '/usr/local/bin/rustc /usr/local/bin/rustup /usr/local/cargo/bin/:0:1777',
  ),
];
