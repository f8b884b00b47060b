/**
 * The packages in LinuxKit's own examples, under the tags those examples use (hashes of their sources). A
 * label specifies how each one should be run.
 *
 * Known differences: sizes are estimates, the labels list no devices, and the kernel and programs are
 * placeholders.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { writeTar } from '../../../lib/go-compat/index.ts';
import type { Fills } from './layer-files.ts';
import type { Family } from './recipe.ts';
import { plain } from './tutorials.ts';

const KERNEL = '6.12.59';

const MODULES = ['lib/', 'lib/modules/', `lib/modules/${KERNEL}-linuxkit/`].map((name) => {
  return { name, type: 'dir', mode: 0o755, uid: 0, gid: 0, mtimeSeconds: 0 } as const;
});

const PROGRAMS = /(?<=\s)!(\S+)/g;

/**
 * Defines a LinuxKit package image. In `files`, `!PATH` creates a placeholder program that prints "not
 * simulated" when it is run.
 */
function kit(name: string, tag: string, size: string, files: string, more = '', fills: Fills = {}) {
  const programs = [...` ${files}`.matchAll(PROGRAMS)].map(([, path]) => path!);
  const recipe = `COPY /out/ /\n  rest &programs${` ${files}`.replace(PROGRAMS, '')}\n${more}`;
  const says = (path: string) =>
    `#!/bin/sh\necho "not simulated: ${path} of LinuxKit" >&2\nexit 125\n`;
  return plain(`linuxkit/${name}`, 'scratch', recipe, `${tag}; 2025-12-01; on: ${size}`, {
    ...fills,
    programs: (layer) => programs.map((path) => layer.file(path, says(path), 0o755)),
  });
}

const runs = (command: readonly string[], config: object) =>
  `CMD ${JSON.stringify(command)}\nLABEL org.mobyproject.config=${JSON.stringify(config)}`;

/** Settings that give a login shell access to the whole host. */
const FOR_LOGINS = {
  pid: 'host',
  capabilities: ['all'],
  binds: [
    '/etc:/hostroot/etc',
    ...'/etc/resolv.conf /run /tmp /usr/bin/ctr /usr/bin/runc /containers /var/log /var/lib/containerd /dev /sys'
      .split(' ')
      .map((path) => `${path}:${path}`),
  ],
};

export const LINUXKIT: readonly Family[] = [
  kit('kernel', KERNEL, '150/60', '&kernel', '', {
    kernel: (layer) =>
      layer
        .file('/kernel', `A stand-in for Linux ${KERNEL}-linuxkit.\n`)
        .file('/kernel.tar', decodeUtf8(writeTar(MODULES))),
  }),
  kit(
    'init',
    'b5506cc74a6812dc40982cacfd2f4328f8a4b12a',
    '25/10',
    '!/init !/bin/rc.init !/usr/bin/service /bin/busybox /bin/sh->busybox /bin/rc.shutdown->rc.init ' +
      '/etc/init.d/005-volumes->/usr/bin/service &inittab',
    '',
    {
      inittab: (layer) =>
        layer.file('/etc/inittab', '::sysinit:/bin/rc.init\n::shutdown:/bin/rc.shutdown noop\n'),
    },
  ),
  kit(
    'runc',
    '9442aa234715e751a16144f1d4ae3fd1a00fd492',
    '12/5',
    '!/usr/bin/runc /etc/init.d/010-onboot->/usr/bin/service /etc/shutdown.d/010-onshutdown->/usr/bin/service',
  ),
  kit(
    'containerd',
    'ba19f64efd3331a8fd0a33e00eabd14f6ee1780e',
    '75/26',
    '!/usr/bin/containerd !/usr/bin/ctr !/usr/bin/containerd-shim-runc-v2 /etc/init.d/020-containerd->/usr/bin/service',
  ),
  kit(
    'ca-certificates',
    '256f1950df59f2f209e9f0b81374177409eb11de',
    '0.2/0.1',
    '/etc/ssl/certs/:0',
  ),
  kit(
    'sysctl',
    '43ac1d39da329c3567fcb9689e5ca99de6d169b6',
    '2/1',
    '!/usr/bin/sysctl /etc/sysctl.d/:0',
    runs(['/usr/bin/sysctl'], {
      pid: 'host',
      readonly: true,
      capabilities: ['CAP_SYS_ADMIN', 'CAP_NET_ADMIN'],
    }),
  ),
  kit(
    'dhcpcd',
    'b87e9ececac55a65eaa592f4dd8b4e0c3009afdb',
    '2/1',
    '!/sbin/dhcpcd /bin/busybox /bin/sh->busybox',
    runs(['/sbin/dhcpcd', '--nobackground', '-f', '/dhcpcd.conf'], {
      binds: ['/run/resolvconf:/etc'],
      capabilities: ['CAP_NET_ADMIN', 'CAP_NET_BIND_SERVICE', 'CAP_NET_RAW', 'CAP_SYS_ADMIN'],
    }),
  ),
  kit(
    'getty',
    'a86d74c8f89be8956330c3b115b0b1f2e09ef6e0',
    '8/4',
    '!/sbin/tini !/usr/bin/rungetty.sh /bin/busybox /bin/sh->busybox',
    `ENTRYPOINT ["/sbin/tini", "-s", "-v", "--"]\n${runs(['/usr/bin/rungetty.sh'], { ...FOR_LOGINS, net: 'host' })}`,
  ),
  kit(
    'sshd',
    '08e5d4a46603eff485d5d1b14001cc932a530858',
    '14/6',
    '!/sbin/tini !/usr/bin/ssh.sh /bin/busybox /bin/sh->busybox /root/.ssh/:0:700',
    runs(['/sbin/tini', '-s', '/usr/bin/ssh.sh'], FOR_LOGINS),
  ),
  kit(
    'rngd',
    '984eb580ecb63986f07f626b61692a97aacd7198',
    '2/1',
    '!/sbin/rngd',
    runs(['/sbin/rngd'], {
      capabilities: ['CAP_SYS_ADMIN'],
      oomScoreAdj: -800,
      readonly: true,
      net: 'new',
      ipc: 'new',
    }),
  ),
];
