/** Google's distroless images: runtime libraries and users, plus a shell in the `debug` variants. */
import { wordTable } from '../../../lib/base/index.ts';
import { plain } from './tutorials.ts';
import type { Family } from './recipe.ts';

/**
 * For each distroless variant: its name, the software that it adds, its size, and the Debian releases that
 * can appear in its name.
 */
const KINDS: readonly (readonly [name: string, adds: string, size: string, debians: string])[] = [
  ['static', '', '2.4/1.1', '10 11 12 13'],
  ['base', '', '20.7/8.5', '10 11 12 13'],
  ['base-nossl', '', '14.8/6.2', '11 12 13'],
  ['cc', '', '23.5/9.8', '10 11 12 13'],
  ['java', 'java', '231/89', '10 11 12'],
  ['java8', 'java', '140/56', '10 11'],
  ['java11', 'java', '210/84', '10 11'],
  ['java17', 'java', '231/89', '11 12 13'],
  ['java21', 'java', '193/73', '12 13'],
  ['java-base', '', '40/16', '10 11 12 13'],
  ['nodejs', 'node', '160/56', '10 11 12'],
  ...['14', '16', '18', '20', '22', '24'].map(
    (version) => [`nodejs${version}`, 'node', '160/56', '11 12 13'] as const,
  ),
  ['python3', 'python3', '52.8/19.9', '10 11 12 13'],
];

const PROGRAMS: Readonly<Record<string, string>> = wordTable({
  java: '/usr/bin/java',
  node: '/nodejs/bin/node',
  python3: '/usr/bin/python3',
});

function distroless(name: string, adds: string, size: string): Family {
  const program = PROGRAMS[adds];
  const loader = name.startsWith('static') ? '' : '/lib64/ld-linux-x86-64.so.2=true';
  const recipe = (isDebug: boolean, user: string) => `
= bazel build ...
  rest /home/nonroot/:65532 /tmp/:0:1777 user:nonroot:65532:/home/nonroot:/sbin/nologin \
/etc/ssl/certs/:0 ${loader} ${program ?? ''} ${isDebug ? '/busybox/sh /busybox/busybox' : ''}
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin${isDebug ? ':/busybox' : ''}
ENV SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt
USER ${user}
WORKDIR ${user === '0' ? '/' : '/home/nonroot'}
${program === undefined ? (isDebug ? 'ENTRYPOINT ["/busybox/sh"]' : '') : `ENTRYPOINT ["${program}"${adds === 'java' ? ', "-jar"' : ''}]`}`;
  const flavour = (isDebug: boolean, user: string) => ({
    base: 'scratch',
    endings: [''],
    recipe: recipe(isDebug, user),
  });
  return {
    ...plain(`gcr.io/distroless/${name}`, 'scratch', '', ''),
    flavours: {
      root: flavour(false, '0'),
      nonroot: flavour(false, '65532'),
      debug: flavour(true, '0'),
      both: flavour(true, '65532'),
    },
    releases: `
latest; 2025-06-02; root: ${size}
nonroot; 2025-06-02; nonroot: ${size}
debug; 2025-06-02; debug: ${size}
debug-nonroot; 2025-06-02; both: ${size}`,
  };
}

export const DISTROLESS: readonly Family[] = KINDS.flatMap(([name, adds, size, debians]) => [
  distroless(name, adds, size),
  ...debians.split(' ').map((debian) => distroless(`${name}-debian${debian}`, adds, size)),
]);
