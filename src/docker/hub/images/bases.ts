/** The Hub's base images, which other images build on. Each has one layer and a shell as its command. */
import { alpineRoot, busyboxRoot, debianRoot, redhatRoot } from '../../content/index.ts';
import type { Values } from './layer-files.ts';
import type { Family, Flavour } from './recipe.ts';

/**
 * The builder version that the base images report. The real ones were built with the classic builder of Docker
 * 20.10.
 */
const BUILDER = '20.10.23';

function root(shell: string, ending = ''): Flavour {
  return {
    base: 'scratch',
    endings: [ending],
    recipe: `ADD %ROOT% /\n  rest &root\nCMD ["${shell}"]`,
  };
}

const alpine: Family = {
  name: 'alpine',
  flavours: { root: root('/bin/sh') },
  builder: BUILDER,
  fills: { root: (layer, { V }) => alpineRoot(layer, V!) },
  releases: `
3.18.4 0..3 3.18 3 latest; 2023-09-28T21:19:27.801479409Z; root: 7.338201/3.401967; ROOT=756183bba9c7f4593c2b216e98e4208b9163c4c962ea0837ef88bd917609d001
3.21.3 3.21; 2025-02-14; root: 7.83/3.64
3.20.3 3.20; 2024-09-06; root: 7.8/3.62
3.19.1 3.19; 2024-01-27; root: 7.38/3.41
3.17.5 0..4 3.17; 2023-08-07; root: 7.06/3.4
3.16.0; 2022-05-23T19:19:31.970967174Z; root: 5.5296/2.806054; ROOT=8e81116368669ed3dd361bc898d61bff249f524139a239fdaf3ec46869a39921
3.16.7 1..6 3.16; 2023-08-07; root: 5.54/2.81
3.15.10 0..9 3.15; 2023-08-07; root: 5.58/2.83
3.14.10 0..9 3.14; 2023-03-29; root: 5.61/2.82
3.13.12 0..11 3.13; 2022-08-09; root: 5.62/2.82
3.12.12 0..11 3.12; 2022-04-04; root: 5.58/2.81
3.11.13 2..12 3.11; 2021-11-12; root: 5.62/2.82
3.10.9 0..8 3.10; 2021-04-14; root: 5.59/2.8
3.9.6 2..5 3.9; 2020-04-24; root: 5.55/2.76
3.8.5 3.8; 2020-01-23; root: 4.41/2.21
3.7.3 3.7; 2019-03-07; root: 4.21/2.11
3.6.5 3.6; 2019-03-07; root: 4.03/2.02
3.5.3 3.5; 2019-01-30; root: 3.96/1.97
3.4.6 3.4; 2018-09-11; root: 4.82/2.36
3.3.3 3.3; 2018-09-11; root: 4.82/2.36
3.2.3 3.2; 2018-09-11; root: 5.27/2.51
3.1.4 3.1; 2018-09-11; root: 5.05/2.4
20230901 edge; 2023-09-01; root: 7.34/3.41
`,
};

const debian: Family = {
  name: 'debian',
  flavours: { root: root('bash'), slim: root('bash', '-slim') },
  builder: BUILDER,
  fills: {
    root: (layer, values) => {
      const version = /^\d/.test(values['V']!) ? values['V']! : `${values['NAME']}/sid`;
      return debianRoot(layer, debianRelease(values), version);
    },
  },
  releases: `
12.2 12 bookworm stable latest; 2023-10-11; root: 116.5/49.56; slim: 74.759018/29.124181; NAME=bookworm
11.8 11 bullseye oldstable; 2023-10-11; root: 124.1/55.06; slim: 80.5/31.42; NAME=bullseye
10.13 10 buster oldoldstable; 2023-10-11; root: 114.5/50.5; slim: 69.5/27.14; NAME=buster
9.13 9 stretch; 2022-06-23; root: 100.6/45.38; slim: 55.3/22.53; NAME=stretch
8.11 8 jessie; 2021-03-27; root: 128.9/54.39; slim: 81.4/30.08; NAME=jessie
7.11 7 wheezy; 2019-03-26; root: 88.3/36.14; slim: 46.8/19.86; NAME=wheezy
13.3 13 trixie; 2026-01-13; root: 120/49.3; slim: 78.6/29.78; NAME=trixie
forky testing; 2026-01-13; root: 121/49.8; slim: 79.1/30; NAME=forky
sid unstable; 2026-01-13; root: 121/49.8; slim: 79.1/30; NAME=forky
`,
};

/** An unreleased Debian has no version number. */
function debianRelease({ V = '', NAME = '' }: Values): string {
  const major = V.split('.')[0]!;
  const site = 'https://www.debian.org/';
  const isReleased = /^\d/.test(V);
  const version = isReleased ? `VERSION_ID="${major}"\nVERSION="${major} (${NAME})"\n` : '';
  return (
    `PRETTY_NAME="Debian GNU/Linux ${isReleased ? `${major} (${NAME})` : `${NAME}/sid`}"\n` +
    `NAME="Debian GNU/Linux"\n${version}VERSION_CODENAME=${NAME}\nID=debian\n` +
    `HOME_URL="${site}"\nSUPPORT_URL="${site}support"\nBUG_REPORT_URL="https://bugs.debian.org/"\n`
  );
}

const UBUNTU = `
ARG RELEASE
ARG LAUNCHPAD_BUILD_ARCH
LABEL org.opencontainers.image.ref.name=ubuntu
LABEL org.opencontainers.image.version=%MINOR%
ADD %ROOT% /
  rest &root
CMD ["/bin/bash"]`;

const ubuntu: Family = {
  name: 'ubuntu',
  flavours: { root: { base: 'scratch', endings: [''], recipe: UBUNTU } },
  builder: BUILDER,
  fills: { root: (layer, values) => debianRoot(layer, ubuntuRelease(values), values['DEBIAN']!) },
  releases: `
22.04 jammy jammy-20231004 latest; 2023-10-05T07:33:32.481617186Z; root: 77.823376/30.438246; ROOT=63d5ab3ef0aab308c0e71cb67292c5467f60deafa9b0418cbb220affcd078444 LTS=.3 NAME=Jammy,Jellyfish DEBIAN=bookworm/sid
24.04 noble; 2024-10-11; root: 78.1/29.75; LTS=.1 NAME=Noble,Numbat DEBIAN=trixie/sid
23.10 mantic rolling; 2023-10-11; root: 70.3/27.35; NAME=Mantic,Minotaur DEBIAN=trixie/sid
20.04 focal; 2023-10-03; root: 72.789504/27.50976; LTS=.6 NAME=Focal,Fossa DEBIAN=bullseye/sid
18.04 bionic; 2023-05-30; root: 63.2/26.69; LTS=.6 NAME=Bionic,Beaver DEBIAN=buster/sid
16.04 xenial; 2021-08-31; root: 134.8/46.5; LTS=.7 NAME=Xenial,Xerus DEBIAN=stretch/sid
14.04 trusty; 2021-03-25; root: 196.5/70.45; LTS=.6 NAME=Trusty,Tahr DEBIAN=jessie/sid
26.04 resolute devel; 2026-01-06; root: 83/30.8; NAME=Resolute,Raccoon DEBIAN=forky/sid
25.10 questing; 2025-12-17; root: 83/30.8; NAME=Questing,Quokka DEBIAN=forky/sid
25.04 plucky; 2025-10-01; root: 79.5/29.9; NAME=Plucky,Puffin DEBIAN=trixie/sid
24.10 oracular; 2025-06-19; root: 80.4/30.2; NAME=Oracular,Oriole DEBIAN=trixie/sid
23.04 lunar; 2024-01-11; root: 70.3/27.3; NAME=Lunar,Lobster DEBIAN=bookworm/sid
22.10 kinetic; 2023-06-24; root: 70.2/26.7; NAME=Kinetic,Kudu DEBIAN=bookworm/sid
21.10 impish; 2022-07-06; root: 76.8/30.2; NAME=Impish,Indri DEBIAN=bookworm/sid
21.04 hirsute; 2022-01-13; root: 80/31.7; NAME=Hirsute,Hippo DEBIAN=bullseye/sid
20.10 groovy; 2021-07-22; root: 79.5/31.6; NAME=Groovy,Gorilla DEBIAN=bullseye/sid
19.10 eoan; 2020-07-17; root: 72.9/28.2; NAME=Eoan,Ermine DEBIAN=buster/sid
19.04 disco; 2020-01-16; root: 70/27.6; NAME=Disco,Dingo DEBIAN=buster/sid
18.10 cosmic; 2019-07-15; root: 73.7/29; NAME=Cosmic,Cuttlefish DEBIAN=buster/sid
17.10 artful; 2018-07-06; root: 98.4/38.2; NAME=Artful,Aardvark DEBIAN=stretch/sid
17.04 zesty; 2018-01-15; root: 95/36.9; NAME=Zesty,Zapus DEBIAN=stretch/sid
16.10 yakkety; 2017-07-19; root: 107/41; NAME=Yakkety,Yak DEBIAN=stretch/sid
15.10 wily; 2016-07-06; root: 137/51.2; NAME=Wily,Werewolf DEBIAN=stretch/sid
15.04 vivid; 2016-01-29; root: 131/49.6; NAME=Vivid,Vervet DEBIAN=jessie/sid
12.04 precise; 2017-04-23; root: 103.6/39.1; LTS=.5 NAME=Precise,Pangolin DEBIAN=wheezy/sid
`,
};

function ubuntuRelease({ V = '', LTS, NAME = '' }: Values): string {
  const version = LTS === undefined ? V : `${V}${LTS} LTS`;
  const code = NAME.split(',')[0]!.toLowerCase();
  const site = 'https://www.ubuntu.com/';
  return (
    `PRETTY_NAME="Ubuntu ${version}"\nNAME="Ubuntu"\nVERSION_ID="${V}"\n` +
    `VERSION="${version} (${NAME.replace(',', ' ')})"\nVERSION_CODENAME=${code}\nID=ubuntu\n` +
    `ID_LIKE=debian\nHOME_URL="${site}"\nSUPPORT_URL="https://help.ubuntu.com/"\n` +
    'BUG_REPORT_URL="https://bugs.launchpad.net/ubuntu/"\n' +
    `PRIVACY_POLICY_URL="${site}legal/terms-and-policies/privacy-policy"\nUBUNTU_CODENAME=${code}\n`
  );
}

const busybox: Family = {
  name: 'busybox',
  flavours: {
    glibc: {
      base: 'scratch:sh',
      endings: ['', '-glibc'],
      recipe: `${busyboxOf('glibc), Debian 12')} &loader`,
    },
    musl: { base: 'scratch:sh', endings: ['-musl'], recipe: busyboxOf('musl), Alpine 3.18') },
    uclibc: { base: 'scratch:sh', endings: ['-uclibc'], recipe: busyboxOf('uClibc)') },
  },
  fills: {
    root: (layer) => busyboxRoot(layer),
    // The musl and uClibc variants are statically linked, and have no dynamic loader.
    loader: (layer) => layer.file('/lib64/ld-linux-x86-64.so.2', '', 0o755),
  },
  releases: `
1.36.1 1.36 1 stable latest; 2023-05-18T22:34:17Z; glibc: 4.261574/2.219949; musl: 1.45/0.86; uclibc: 1.24/0.78
1.35.0 1.35; 2023-05-18; glibc: 4.86/2.58; musl: 1.4/0.83; uclibc: 1.24/0.77
1.34.1 1.34; 2022-06-09; glibc: 4.8/2.55; musl: 1.43/0.84; uclibc: 1.24/0.77
1.28.4 1.28; 2018-05-23; glibc: 4.37/2.27; musl: 1.36/0.79; uclibc: 1.15/0.73
`,
};

/** The recipe for busybox. The real image is built with a custom tool that writes a single history line. */
function busyboxOf(library: string): string {
  return `= BusyBox %V% (${library}\n  rest &root`;
}

/**
 * Defines the images of a Red Hat-like distribution. `releases` is its table of versions, in which `NAME`
 * gives the distribution's name for /etc/os-release.
 */
function redhat(name: string, shell: string, releases: string): Family {
  return {
    name,
    flavours: { root: root(shell), slim: root(shell, '-slim') },
    builder: BUILDER,
    fills: {
      root: (layer, { NAME, V }) => redhatRoot(layer, name, NAME!.replaceAll(',', ' '), V!),
    },
    releases,
  };
}

export const BASES: readonly Family[] = [
  alpine,
  debian,
  ubuntu,
  busybox,
  redhat(
    'centos',
    '/bin/bash',
    `
7 centos7 7.9.2009 centos7.9.2009; 2021-09-15; root: 203.9/76.1; NAME=CentOS,Linux
8 latest centos8 8.4.2105 centos8.4.2105; 2021-09-15; root: 231.3/83.52; NAME=CentOS,Linux
6 centos6 6.10; 2021-09-15; root: 193.9/69.76; NAME=CentOS
`,
  ),
  redhat(
    'fedora',
    '/bin/bash',
    `
39 latest; 2023-11-07; root: 197.6/72.3; NAME=Fedora,Linux
38; 2023-11-07; root: 187.2/69.5; NAME=Fedora,Linux
37; 2023-11-07; root: 183.6/68.1; NAME=Fedora,Linux
40; 2024-05-14; root: 223/85.4; NAME=Fedora,Linux
36; 2022-12-16; root: 163/58.5; NAME=Fedora,Linux
35; 2022-05-07; root: 153/56; NAME=Fedora,Linux
34; 2022-05-07; root: 178/62; NAME=Fedora,Linux
`,
  ),
  redhat(
    'rockylinux',
    '/bin/bash',
    `
9 9.2; 2023-05-15; root: 176.2/62.4; NAME=Rocky,Linux
8 8.8; 2023-05-19; root: 198.1/70.8; NAME=Rocky,Linux
`,
  ),
  redhat(
    'almalinux',
    '/bin/bash',
    `
9 9.2 latest; 2023-07-18; root: 190.1/66.9; NAME=AlmaLinux
8 8.8; 2023-07-18; root: 189.8/66.9; NAME=AlmaLinux
`,
  ),
  redhat(
    'amazonlinux',
    '/bin/bash',
    `
2023 latest; 2023-10-30; root: 144.3/52.1; NAME=Amazon,Linux
2; 2023-11-02; root: 164.6/62.4; NAME=Amazon,Linux
`,
  ),
  redhat(
    'oraclelinux',
    '/bin/bash',
    `
9; 2023-10-24; root: 239.4/89.6; slim: 111.2/44.3; NAME=Oracle,Linux,Server
8 8.8; 2023-10-24; root: 238.5/87.7; slim: 116.6/46.4; NAME=Oracle,Linux,Server
7 7.9; 2023-10-24; root: 246.8/95.8; slim: 134.2/50.1; NAME=Oracle,Linux,Server
`,
  ),
];
