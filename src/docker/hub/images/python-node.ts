/** The official python and node images, and buildpack-deps, the base of their largest flavors. */
import { zoneFiles, type LayerBuilder } from '../../content/index.ts';
import type { Values } from './layer-files.ts';
import { onAlpine, type Family, type Flavour } from './recipe.ts';

const layerOf = (base: string, ending: string, steps: string): Flavour => ({
  base,
  endings: [ending],
  recipe: steps,
});

export const buildpackDeps: Family = {
  name: 'buildpack-deps',
  flavours: {
    curl: layerOf(
      'debian:%',
      '-curl',
      `
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tca-certificates \
\t\tcurl \t\tgnupg \t\tnetbase \t\tsq \t\twget \t\ttzdata \t; \trm -rf /var/lib/apt/lists/*
  rest /usr/bin/curl /usr/bin/wget /usr/bin/gpg /usr/bin/sq`,
    ),
    scm: layerOf(
      'buildpack-deps:%-curl',
      '-scm',
      `
RUN apt-get update && apt-get install -y --no-install-recommends \t\tgit \t\tmercurial \
\t\topenssh-client \t\tsubversion \t\t\t\tprocps \t&& rm -rf /var/lib/apt/lists/*
  rest /usr/bin/git /usr/bin/hg /usr/bin/ssh /usr/bin/scp /usr/bin/svn /usr/bin/free /usr/bin/kill \
/usr/bin/pgrep /usr/bin/pkill /usr/bin/ps /usr/bin/top /usr/bin/uptime /usr/bin/vmstat /usr/bin/w /usr/bin/watch`,
    ),
    full: layerOf(
      'buildpack-deps:%-scm',
      '',
      `
RUN set -ex; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tautoconf \
\t\tautomake \t\tbzip2 \t\tdefault-libmysqlclient-dev \t\tdpkg-dev \t\tfile \t\tg++ \t\tgcc \
\t\timagemagick \t\tmake \t\tpatch \t\tunzip \t\txz-utils
  rest /usr/bin/autoconf /usr/bin/automake /usr/bin/bzip2 /usr/bin/file /usr/bin/g++ /usr/bin/gcc=cc \
/usr/bin/make /usr/bin/patch /usr/bin/unzip /usr/bin/xz /usr/bin/unxz /usr/bin/xzcat /usr/bin/bunzip2 /usr/bin/bzcat \
/usr/include/postgresql/:0 /usr/include/mariadb/:0`,
    ),
  },
  builder: '20.10.23',
  releases: `
bookworm 12 stable latest; 2023-10-12; curl:bookworm 164.9/73.6; scm:bookworm 341.9/137.7; full:bookworm 929.3/348.8
bullseye 11; 2023-10-12; curl:bullseye 143.9/70.8; scm:bullseye 297.3/125.4; full:bullseye 836.2/322.2
buster 10; 2023-10-12; curl:buster 138.3/58.4; scm:buster 257.9/110.2; full:buster 804.3/305.7
stretch 9; 2022-06-23; curl:stretch 124.4/56.2; scm:stretch 247.8/106.7; full:stretch 759.4/298.4
trixie 13; 2026-01-13; curl:trixie 176.5/74.6; scm:trixie 350.4/142.3; full:trixie 985/381
jessie 8; 2020-06-09; curl:jessie 175.2/70.9; scm:jessie 298.1/114.8; full:jessie 642.7/254.9
wheezy 7; 2018-06-05; curl:wheezy 118.4/46.8; scm:wheezy 212.6/82.9; full:wheezy 507.4/196.7
`,
};

const PYTHON_START = `
ENV PATH=/usr/local/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
ENV LANG=C.UTF-8`;
/**
 * The final build steps of the Python images. The real images for Python 2 and for versions up to 3.9 are
 * built differently, but look the same to a learner.
 */
const PYTHON_END = `
ENV GPG_KEY=%GPG%
ENV PYTHON_VERSION=%V%
RUN set -eux; \t\twget -O python.tar.xz \
"https://www.python.org/ftp/python/$PYTHON_VERSION/Python-$PYTHON_VERSION.tar.xz"; \t./configure \
--enable-optimizations --enable-shared; \tmake install; \tpython3 --version
  rest &python
RUN set -eux; \tfor src in idle3 pydoc3 python3 python3-config; do \t\tdst="$(echo "$src" | tr -d \
3)"; \t\tln -svT "$src" "/usr/local/bin/$dst"; \tdone
  32 232 &links
ENV PYTHON_PIP_VERSION=%PIP%
ENV PYTHON_SETUPTOOLS_VERSION=%SETUPTOOLS%
ENV PYTHON_GET_PIP_URL=https://github.com/pypa/get-pip/raw/%GET%/public/get-pip.py
ENV PYTHON_GET_PIP_SHA256=%SUM%
RUN set -eux; \t\twget -O get-pip.py "$PYTHON_GET_PIP_URL"; \techo "$PYTHON_GET_PIP_SHA256 \
*get-pip.py" | sha256sum -c -; \tpython get-pip.py; \tpip --version
  11550720 2874368 &pip
CMD ["python3"]`;

const PYTHON_FULL = `${PYTHON_START}
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tlibbluetooth-dev \
\t\ttk-dev \t\tuuid-dev \t; \trm -rf /var/lib/apt/lists/*
  19763200 6389760 /usr/include/tk/:0${PYTHON_END}`;
const PYTHON_SLIM = `${PYTHON_START}
RUN set -eux; \tapt-get update; \tapt-get install -y --no-install-recommends \t\tca-certificates \
\t\tnetbase \t\ttzdata \t; \trm -rf /var/lib/apt/lists/*
  9209344 3507200 /etc/ssl/certs/:0 /usr/share/zoneinfo/:0${PYTHON_END}`;

/**
 * The official python image. Its `older` variants use the previous Debian release, and are selected only by a
 * tag that names that release.
 */
export const python: Family = {
  name: 'python',
  flavours: {
    full: { base: 'buildpack-deps:%', endings: ['', '-%'], recipe: PYTHON_FULL },
    older: { base: 'buildpack-deps:%', endings: ['-%'], recipe: PYTHON_FULL },
    slim: { base: 'debian:%-slim', endings: ['-slim', '-slim-%'], recipe: PYTHON_SLIM },
    olderSlim: { base: 'debian:%-slim', endings: ['-slim-%'], recipe: PYTHON_SLIM },
    alpine: onAlpine(`${PYTHON_START}
RUN set -eux; \tapk add --no-cache \t\tca-certificates \t\ttzdata \t;
  1871872 669696 /etc/ssl/certs/:0 /usr/share/zoneinfo/:0 &zones${PYTHON_END}`),
  },
  fills: {
    python: interpreter,
    links: pythonLinks,
    pip: installer,
    zones: (layer) => {
      for (const [path, text] of zoneFiles()) layer.file(path, text);
    },
  },
  releases: `
3.12.0 3.12 3 latest; 2023-10-21T18:46:15Z; full:bookworm 1025.1/380.3; slim:bookworm 130.4/47.3; alpine:3.18 53/19.7; olderSlim:bullseye 126.2/46.6; GPG=7169605F62C751356D054A26A821E680E5FA6305 PIP=23.2.1 GET=4cfa4081d27285bda1220a62a5ebf5b4bd749cdb SUM=9cc01665956d22b3bf057ae8287b035827bfd895da235bcea200ab3b811790b6
3.13.1 3.13; 2024-12-24; full:bookworm 1020/384; slim:bookworm 121/44.6; alpine:3.20 44.5/16.7; GPG=7169605F62C751356D054A26A821E680E5FA6305 PIP=24.3.1
3.11.6 0..5 3.11; 2023-10-21T17:01:28Z; full:bookworm 1019.2/377.9; slim:bookworm 130.5/47.6; alpine:3.18 53.3/19.4; older:bullseye 925/349; olderSlim:bullseye 127/47; olderSlim:buster 120/44; GPG=A035C8C19219BA821ECEA86B64E628F8D684696D PIP=23.2.1 SETUPTOOLS=65.5.1 GET=4cfa4081d27285bda1220a62a5ebf5b4bd749cdb SUM=9cc01665956d22b3bf057ae8287b035827bfd895da235bcea200ab3b811790b6
3.10.13 6..12 3.10; 2023-10-21T15:49:12Z; full:bookworm 1015.4/375.5; slim:bookworm 127.3/47.2; alpine:3.18 51/19.2; older:bullseye 921/348; older:buster 891/334; olderSlim:bullseye 125.4/46.4; olderSlim:buster 118/43; GPG=A035C8C19219BA821ECEA86B64E628F8D684696D PIP=23.0.1 SETUPTOOLS=65.5.1 GET=4cfa4081d27285bda1220a62a5ebf5b4bd749cdb SUM=9cc01665956d22b3bf057ae8287b035827bfd895da235bcea200ab3b811790b6
3.10.5 0..4; 2022-07-19T00:49:01.893276523Z; full:bullseye 920.6/348; slim:bullseye 125.4/46.4; alpine:3.16.0 48.7/18.34; older:buster 891/334; olderSlim:buster 118/43; GPG=A035C8C19219BA821ECEA86B64E628F8D684696D PIP=22.0.4 SETUPTOOLS=58.1.0 GET=6ce3639da143c5d79b44f94b04080abf2531fd6e SUM=ba3ab8267d91fd41c58dbce08f76db99f747f716d85ce1865813842bb035524d
3.9.18 0..17 3.9; 2023-10-21T21:17:19Z; full:bookworm 1012.9/374.2; slim:bookworm 125.2/46.7; alpine:3.18 49.1/18.4; older:bullseye 915/346; older:buster 885/332; olderSlim:bullseye 124.9/46; olderSlim:buster 117/43; GPG=E3FF2839C048B25C084DEBE9B26995E310250568 PIP=23.0.1 SETUPTOOLS=58.1.0 GET=4cfa4081d27285bda1220a62a5ebf5b4bd749cdb SUM=9cc01665956d22b3bf057ae8287b035827bfd895da235bcea200ab3b811790b6
3.8.18 0..17 3.8; 2023-10-21; full:bookworm 1010.3/373; slim:bookworm 124.5/46.2; alpine:3.18 48/17.9; older:bullseye 909/343; older:buster 884/331; olderSlim:bullseye 124/45.6; olderSlim:buster 116/42; GPG=E3FF2839C048B25C084DEBE9B26995E310250568 PIP=23.0.1 SETUPTOOLS=57.5.0 GET=4cfa4081d27285bda1220a62a5ebf5b4bd749cdb SUM=9cc01665956d22b3bf057ae8287b035827bfd895da235bcea200ab3b811790b6
3.7.17 0..16 3.7; 2023-08-02; full:bookworm 994.1/369.2; slim:bookworm 122.1/45.4; alpine:3.18 46.3/17.3; older:bullseye 905/341; older:buster 877/329; olderSlim:bullseye 122/45; olderSlim:buster 114/41; GPG=0D96DF4D4110E5C43FBFB17F2D347EA6AA65421D PIP=23.0.1 SETUPTOOLS=57.5.0 GET=9af82b715db434abb94a0a6f3569f43e72157346 SUM=45a2bb8bf2bb5eff16fdd00faef6f29731831c7c59bd9fc2bf1f3bed511ff1fe
3.6.15 0..14 3.6; 2021-11-17; full:bullseye 901.8/343.3; slim:bullseye 119.2/43.9; alpine:3.14 40.7/15.9; older:buster 874/329; olderSlim:buster 112/40.6; GPG=0D96DF4D4110E5C43FBFB17F2D347EA6AA65421D PIP=21.2.4 SETUPTOOLS=57.5.0 GET=3cb8888cc2869620f57d5d2da64da38f516078c7 SUM=c518250e91a70d7b20cceb15272209a4ded2a0c263ae5776f129e0d9b5674309
3.5.10 3.5; 2020-09-23; full:buster 871.2/329.9; slim:buster 112.9/41.5; alpine:3.12 40/14.9; GPG=97FC712E4C024BBEA48A61ED3A5CA953F73C700D PIP=20.2.3
3.4.10 3.4; 2019-03-19; full:stretch 924.1/352.9; slim:stretch 162.4/61.5; alpine:3.9 72.9/26.5; GPG=97FC712E4C024BBEA48A61ED3A5CA953F73C700D PIP=19.0.3
2.7.18 2.7 2; 2020-04-20; full:buster 901.5/341.2; slim:buster 148.2/51.7; alpine:3.11 71.1/25.7; GPG=C01E1CAD5EA2C4F0B8E3571504C367C218ADD4FF PIP=20.0.2
`,
};

/** Adds the interpreter to a layer: `python3`, which the simulator implements, or `python2`, which it doesn't. */
function interpreter(layer: LayerBuilder, { MINOR: short = '' }: Values): void {
  const lib = `/usr/local/lib/python${short}`;
  const major = short[0]!;
  for (const name of ['idle', 'pydoc'])
    layer
      .program(`/usr/local/bin/${name}${short}`, name)
      .symlink(`/usr/local/bin/${name}3`, `${name}${short}`);
  layer
    .program(`/usr/local/bin/python${short}`, `python${major}`)
    .symlink(`/usr/local/bin/python${major}`, `python${short}`)
    .program(`/usr/local/bin/python${short}-config`, 'python-config')
    .symlink('/usr/local/bin/python3-config', `python${short}-config`)
    .file(`/usr/local/lib/libpython${short}.so.1.0`, '', 0o755)
    .symlink(`/usr/local/lib/libpython${short}.so`, `libpython${short}.so.1.0`)
    .file('/usr/local/lib/libpython3.so', '', 0o755)
    .dir(`/usr/local/include/python${short}`)
    .dir(`${lib}/lib-dynload`)
    .file(`${lib}/site-packages/README.txt`, 'Packages that are installed later go here.\n');
}

function pythonLinks(layer: LayerBuilder, { V = '' }: Values): void {
  for (const name of ['idle', 'pydoc']) layer.symlink(`/usr/local/bin/${name}`, `${name}3`);
  layer.symlink('/usr/local/bin/python', `python${V[0]}`);
  layer.symlink('/usr/local/bin/python-config', 'python3-config');
}

function installer(layer: LayerBuilder, { MINOR: short = '', PIP = '', SETUPTOOLS }: Values): void {
  const folder = `/usr/local/lib/python${short}/site-packages`;
  for (const name of ['pip', 'pip3', `pip${short}`]) layer.program(`/usr/local/bin/${name}`, 'pip');
  distribution(layer, folder, 'pip', PIP);
  if (SETUPTOOLS !== undefined) distribution(layer, folder, 'setuptools', SETUPTOOLS);
}

/** Adds a Python package to a layer, with the metadata that `pip list` reads. */
function distribution(layer: LayerBuilder, folder: string, name: string, version: string): void {
  const info = `${folder}/${name}-${version}.dist-info`;
  layer
    .file(`${folder}/${name}/__init__.py`, `__version__ = "${version}"\n`)
    .file(`${info}/METADATA`, `Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}\n`)
    .file(`${info}/INSTALLER`, 'pip\n');
}

/**
 * The Node.js image's entrypoint script. If the first argument isn't a command, it runs `node` with the
 * arguments.
 */
const NODE_ENTRYPOINT = `#!/bin/sh
set -e

if [ "\${1#-}" != "$1" ] || ! command -v "$1" > /dev/null || { [ -f "$1" ] && ! [ -x "$1" ]; }; then
  set -- node "$@"
fi

exec "$@"
`;

const NODE_END = `
ENV YARN_VERSION=%YARN%
RUN set -ex   && curl -fsSLO \
"https://yarnpkg.com/downloads/$YARN_VERSION/yarn-v$YARN_VERSION.tar.gz"   && tar -xzf \
yarn-v$YARN_VERSION.tar.gz -C /opt/   && yarn --version
  7583744 2210560 &yarn
COPY docker-entrypoint.sh /usr/local/bin/
  388 450 &entry
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["node"]`;
const NODE_DEBIAN = `
RUN groupadd --gid 1000 node   && useradd --uid 1000 --gid node --shell /bin/bash --create-home node
  8944 3370 user:node:1000:/home/node:/bin/bash /home/node/:1000
ENV NODE_VERSION=%V%
RUN ARCH= && dpkgArch="$(dpkg --print-architecture)"   && case "$dpkgArch" in     amd64) \
ARCH='x64';;   esac   && curl -fsSLO \
"https://nodejs.org/dist/v$NODE_VERSION/node-v$NODE_VERSION-linux-$ARCH.tar.xz"   && node \
--version   && npm --version
  rest &node${NODE_END}`;

export const node: Family = {
  name: 'node',
  flavours: {
    full: { base: 'buildpack-deps:%', endings: ['', '-%'], recipe: NODE_DEBIAN },
    slim: { base: 'debian:%-slim', endings: ['-slim', '-%-slim'], recipe: NODE_DEBIAN },
    alpine: onAlpine(`
ENV NODE_VERSION=%V%
RUN addgroup -g 1000 node     && adduser -u 1000 -G node -s /bin/sh -D node     && apk add \
--no-cache         libstdc++     && curl -fsSLO \
"https://unofficial-builds.nodejs.org/download/release/v$NODE_VERSION/node-v$NODE_VERSION-linux-x64-musl.tar.xz"
  rest user:node:1000 /home/node/:1000:2755 &node${NODE_END}`),
  },
  fills: {
    node: (layer, values) => {
      nodeRuntime(layer, values);
      if (Number.parseInt(values['V']!, 10) >= 16) layer.program('/usr/local/bin/corepack');
    },
    nodeWithoutCorepack: nodeRuntime,
    yarn: yarnFiles,
    entry: (layer) => layer.file('/usr/local/bin/docker-entrypoint.sh', NODE_ENTRYPOINT, 0o755),
  },
  releases: `
21.1.0 21.1 21 current latest; 2023-10-25T04:04:28Z; full:bookworm 1108.4/401.5; slim:bookworm 254/81.9; alpine:3.18 142/52.5; NPM=10.2.0 YARN=1.22.19
22.12.0 22.12 22 jod; 2024-12-03; full:bookworm 1123/407; slim:bookworm 221.5/76.2; alpine:3.20 153.4/56.6; NPM=10.9.0 YARN=1.22.22
20.9.0 20.9 20 lts iron; 2023-10-25T04:04:28Z; full:bookworm 1101.6/400.8; slim:bookworm 247.2/81.1; alpine:3.18 181.2/55.6; NPM=10.1.0 YARN=1.22.19
18.18.2 18.18 18 hydrogen; 2023-10-18T11:01:36Z; full:bookworm 1096.3/396.7; slim:bookworm 241.9/77; alpine:3.18 176/52.7; NPM=9.8.1 YARN=1.22.19
20.10.0 20.10; 2023-11-29; full:bookworm 1100/399; slim:bookworm 203/70.5; alpine:3.18 137/48.1; NPM=10.2.3 YARN=1.22.19
18.16.0 18.16; 2023-05-24; full:bullseye 997.2/367; slim:bullseye 246/79.4; alpine:3.17 175/52; NPM=9.5.1 YARN=1.22.19
18.12.1 18.12 0..0; 2022-12-06; full:bullseye 991.2/365; slim:bullseye 245/79; alpine:3.16 170/51.5; NPM=8.19.2 YARN=1.22.19
16.17.0 16.17; 2022-08-23; full:bullseye 943/355; slim:bullseye 190/64.8; alpine:3.16 115/39.2; NPM=8.15.0 YARN=1.22.19
16.20.2 16.20 16 gallium; 2023-08-10; full:buster 909.2/345.4; slim:buster 176.1/59.7; alpine:3.18 117.6/38.5; NPM=8.19.4 YARN=1.22.19
14.21.3 14.21 14 fermium; 2023-02-17; full:buster 912.3/346; slim:buster 179.1/61; alpine:3.17 119.3/38.9; NPM=6.14.18 YARN=1.22.19
14.17.6 14.17 0..5; 2021-09-01; full:stretch 944/358; slim:stretch 167/57; alpine:3.14 118/38.6; NPM=6.14.15 YARN=1.22.5
12.18.4 12.18 0..3; 2020-09-16; full:stretch 918/350; slim:stretch 142/50; alpine:3.11 89.7/29.6; NPM=6.14.6 YARN=1.22.5
12.22.12 12.22 12 erbium; 2022-04-05; full:stretch 917.6/352.5; slim:stretch 142.2/50.1; alpine:3.15 90.8/30.1; NPM=6.14.16 YARN=1.22.18
10.24.1 10.24 10 dubnium; 2021-04-07; full:stretch 910.8/349.6; slim:stretch 134.6/47.6; alpine:3.11 83.5/27.7; NPM=6.14.12 YARN=1.22.5
8.17.0 8.17 8 carbon; 2019-12-20; full:stretch 900.6/345.6; slim:stretch 150.4/52; alpine:3.11 73.1/24.6; NPM=6.13.4 YARN=1.21.1
9.11.2 9.11 9; 2018-07-18; full:stretch 674/266; slim:stretch 182/64; alpine:3.6 68.8/22.9; NPM=5.6.0 YARN=1.5.1
6.17.1 6.17 6 boron; 2019-05-08; full:stretch 884/340; slim:stretch 147/51; alpine:3.9 55.6/18.7; NPM=3.10.10 YARN=1.15.2
4.9.1 4.9 4 argon; 2018-06-06; full:stretch 880/339; slim:stretch 147/51; NPM=2.15.11 YARN=1.6.0
`,
};

/** Adds the simulator's implementations of node, npm and npx to a layer. */
function nodeRuntime(layer: LayerBuilder, { NPM = '' }: Values): void {
  const modules = '/usr/local/lib/node_modules';
  layer
    .program('/usr/local/bin/node')
    .symlink('/usr/local/bin/nodejs', '/usr/local/bin/node')
    .program(`${modules}/npm/bin/npm-cli.js`, 'npm')
    .program(`${modules}/npm/bin/npx-cli.js`, 'npx')
    .file(`${modules}/npm/package.json`, `${JSON.stringify({ name: 'npm', version: NPM })}\n`)
    .symlink('/usr/local/bin/npm', '../lib/node_modules/npm/bin/npm-cli.js')
    .symlink('/usr/local/bin/npx', '../lib/node_modules/npm/bin/npx-cli.js')
    .dir('/usr/local/include/node')
    .file('/usr/local/README.md', '# Node.js\n');
}

function yarnFiles(layer: LayerBuilder, { YARN }: Values): void {
  const folder = `/opt/yarn-v${YARN}/bin`;
  layer
    .program(`${folder}/yarn`)
    .symlink(`${folder}/yarnpkg`, 'yarn')
    .symlink('/usr/local/bin/yarn', `${folder}/yarn`)
    .symlink('/usr/local/bin/yarnpkg', `${folder}/yarnpkg`);
}
