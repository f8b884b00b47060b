/**
 * .NET images from Microsoft's registry and from their former home on the Hub. `dotnet` itself is not
 * simulated.
 */
import type { Family, Flavour } from './recipe.ts';

const SETTINGS = `
since 8.0: RUN groupadd --gid=1654 app && useradd -l --uid=1654 --gid=1654 --create-home app
  2600 900 user:app:1654 /home/app/:1654
since 8.0: ENV APP_UID=1654 ASPNETCORE_HTTP_PORTS=8080 DOTNET_RUNNING_IN_CONTAINER=true
until 7.0: ENV ASPNETCORE_URLS=http://+:80 DOTNET_RUNNING_IN_CONTAINER=true`;

const DEPENDENCIES = `
RUN apt-get update     && apt-get install -y --no-install-recommends         ca-certificates libicu
  rest${SETTINGS}`;

const RUNTIME = `${SETTINGS}
ENV DOTNET_VERSION=%V%
COPY /dotnet /usr/share/dotnet
  rest /usr/share/dotnet/dotnet /usr/bin/dotnet->/usr/share/dotnet/dotnet`;

const SDK = `${SETTINGS}
ENV DOTNET_SDK_VERSION=%V%
ENV NUGET_XMLDOC_MODE=skip
RUN curl --fail --show-error --location --output dotnet.tar.gz \
https://builds.dotnet.microsoft.com/dotnet/Sdk/$DOTNET_SDK_VERSION/dotnet-sdk-$DOTNET_SDK_VERSION-linux-x64.tar.gz
  rest /usr/share/dotnet/dotnet /usr/bin/dotnet->/usr/share/dotnet/dotnet /usr/bin/curl /usr/bin/git`;

const on = (base: string, endings: readonly string[], recipe: string): Flavour => ({
  base,
  endings,
  recipe,
});

const flavours = (recipe: string) => ({
  debian: on('debian:%-slim', ['', '-%', '-%-slim'], recipe),
  ubuntu: on('ubuntu:%', ['-%'], recipe),
  first: on('ubuntu:%', ['', '-%'], recipe),
  alpine: on('alpine:%', ['-alpine', '-alpine%'], recipe),
});

/**
 * Formats one line per .NET release series. `sizes` holds two image sizes: the first for Debian or Ubuntu,
 * the second for Alpine.
 */
function releases(bands: readonly (readonly [string, string, string])[], sizes: string): string {
  const [debian, alpine] = sizes.split(' ');
  return bands
    .map(([names, date, bases]) => {
      const builds = bases.split(' ').map((base) => {
        const size = base.startsWith('alpine') ? alpine! : debian!;
        return `${base} ${size}`;
      });
      return `${names}; ${date}; ${builds.join('; ')}`;
    })
    .join('\n');
}

const RUNTIMES = [
  [
    '8.0.22 0..21 8.0 latest',
    '2025-11-11',
    'debian:bookworm ubuntu:jammy ubuntu:noble alpine:3.20',
  ],
  ['10.0.1 0..0 10.0', '2025-12-09', 'first:noble alpine:3.22'],
  ['9.0.11 0..10 9.0', '2025-11-11', 'debian:bookworm ubuntu:noble alpine:3.21'],
  ['7.0.20 0..19 7.0', '2024-05-28', 'debian:bullseye ubuntu:jammy alpine:3.19'],
  ['6.0.36 0..35 6.0', '2024-11-12', 'debian:bullseye ubuntu:focal ubuntu:jammy alpine:3.20'],
  ['5.0.17 0..16 5.0', '2022-05-10', 'debian:buster ubuntu:focal alpine:3.15'],
  ['3.1.32 0..31 3.1', '2022-12-13', 'debian:buster ubuntu:focal ubuntu:bionic alpine:3.16'],
  ['3.0.3 0..2 3.0', '2020-02-18', 'debian:buster ubuntu:bionic alpine:3.10'],
  ['2.2.8 0..7 2.2', '2019-11-19', 'debian:stretch ubuntu:bionic alpine:3.8'],
  ['2.1.30 0..29 2.1', '2021-08-10', 'debian:stretch ubuntu:bionic alpine:3.12'],
] as const;

const SDKS = [
  [
    '8.0.416 400..415 8.0 latest',
    '2025-11-11',
    'debian:bookworm ubuntu:jammy ubuntu:noble alpine:3.20',
  ],
  ['8.0.101 100..100', '2024-01-09', 'debian:bookworm ubuntu:jammy alpine:3.18'],
  ['10.0.101 100..100 10.0', '2025-12-09', 'first:noble alpine:3.22'],
  ['9.0.308 300..307 9.0', '2025-11-11', 'debian:bookworm ubuntu:noble alpine:3.21'],
  ['9.0.101 100..100', '2024-12-03', 'debian:bookworm ubuntu:noble alpine:3.20'],
  ['7.0.410 400..409 7.0', '2024-05-28', 'debian:bullseye ubuntu:jammy alpine:3.19'],
  ['6.0.428 400..427 6.0', '2024-11-12', 'debian:bullseye ubuntu:focal ubuntu:jammy alpine:3.20'],
  ['6.0.101 100..100', '2021-12-14', 'debian:bullseye ubuntu:focal alpine:3.14'],
  ['5.0.408 400..407 5.0', '2022-05-10', 'debian:buster ubuntu:focal alpine:3.15'],
  ['3.1.426 400..425 3.1', '2022-12-13', 'debian:buster ubuntu:focal ubuntu:bionic alpine:3.16'],
  ['3.1.101 100..100', '2020-01-14', 'debian:buster ubuntu:bionic alpine:3.10'],
  ['3.0.103 100..102 3.0', '2020-02-18', 'debian:buster ubuntu:bionic alpine:3.10'],
  ['2.2.207 200..206 2.2', '2019-11-19', 'debian:stretch ubuntu:bionic alpine:3.8'],
  ['2.1.818 800..817 2.1', '2021-08-10', 'debian:stretch ubuntu:bionic alpine:3.12'],
] as const;

const microsofts = (
  name: string,
  recipe: string,
  table: typeof RUNTIMES | typeof SDKS,
  sizes: string,
): Family => ({
  name: `mcr.microsoft.com/dotnet/${name}`,
  flavours: flavours(recipe),
  releases: releases(table, sizes),
});

/** Defines `microsoft/dotnet` images, as Docker Hub named them until 2019. `kind` is the tag's suffix. */
const hubs = (kind: string, recipe: string, lines: string): Family => ({
  name: 'microsoft/dotnet',
  flavours: {
    on: on('debian:%-slim', [`-${kind}`], recipe),
    bare: on('debian:%-slim', [''], recipe),
  },
  releases: lines,
});

export const DOTNET: readonly Family[] = [
  microsofts('sdk', SDK, SDKS, '740/270 620/230'),
  microsofts('aspnet', RUNTIME, RUNTIMES, '217/90 106/46'),
  microsofts('runtime', RUNTIME, RUNTIMES, '193/80 83/36'),
  microsofts('runtime-deps', DEPENDENCIES, RUNTIMES, '117/44 12/5'),
  hubs(
    'sdk',
    SDK,
    `
2.2.207 2.2; 2019-04-09; on:stretch 1740/720
2.1.603 2.1; 2019-04-09; on:stretch 1730/710
latest sdk 1.0.0-preview1 1.0.0-preview2-sdk; 2018-12-04; bare:stretch 1740/720`,
  ),
  hubs(
    'aspnetcore-runtime',
    RUNTIME,
    `
2.2.4 2.2; 2019-04-09; on:stretch 260/98
2.1.10 2.1; 2019-04-09; on:stretch 253/96`,
  ),
  hubs(
    'runtime',
    RUNTIME,
    `
2.2.4 2.2; 2019-04-09; on:stretch 180/72
2.1.10 2.1; 2019-04-09; on:stretch 180/72`,
  ),
];
