/** The features that runc reports (`runc features`), as the engine passes them on. */
import { oncePer } from '../../../lib/base/index.ts';
import { CAPABILITIES } from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';
import { BUILDS } from '../../../api/versions/index.ts';

const MOUNT_OPTIONS =
  'async atime bind defaults dev diratime dirsync exec iversion lazytime loud mand noatime nodev ' +
  'nodiratime noexec noiversion nolazytime nomand norelatime nostrictatime nosuid nosymfollow private ' +
  'ratime rbind rdev rdiratime relatime remount rexec rnoatime rnodev rnodiratime rnoexec rnorelatime ' +
  'rnostrictatime rnosuid rnosymfollow ro rprivate rrelatime rro rrw rshared rslave rstrictatime rsuid ' +
  'rsymfollow runbindable rw shared silent slave strictatime suid symfollow sync tmpcopyup unbindable';
const HOOKS = 'prestart createRuntime createContainer startContainer poststart poststop';
const SECCOMP = {
  ACT: 'ALLOW ERRNO KILL KILL_PROCESS KILL_THREAD LOG NOTIFY TRACE TRAP',
  CMP: 'EQ GE GT LE LT MASKED_EQ NE',
  ARCH:
    'AARCH64 ARM LOONGARCH64 MIPS MIPS64 MIPS64N32 MIPSEL MIPSEL64 MIPSEL64N32 PPC PPC64 PPC64LE ' +
    'RISCV64 S390 S390X X32 X86 X86_64',
};
const SECCOMP_FLAGS = 'TSYNC SPEC_ALLOW LOG';

const words = (text: string, prefix = '') => text.split(' ').map((word) => `${prefix}${word}`);
const ENABLED = { enabled: true };

export function runtimeFeatures(core: EngineCore): string {
  return featuresOf(core.inRelease(BUILDS).runc);
}

const featuresOf = oncePer((runc: { readonly commit: string; readonly version: string }) => {
  const flags = words(SECCOMP_FLAGS, 'SECCOMP_FILTER_FLAG_');
  return JSON.stringify({
    ociVersionMin: '1.0.0',
    ociVersionMax: '1.2.1',
    hooks: words(HOOKS),
    mountOptions: words(MOUNT_OPTIONS),
    linux: {
      namespaces: words('cgroup ipc mount network pid time user uts'),
      capabilities: CAPABILITIES.map((name) => `CAP_${name}`),
      cgroup: { v1: true, v2: true, systemd: true, systemdUser: true, rdma: true },
      seccomp: {
        ...ENABLED,
        actions: words(SECCOMP.ACT, 'SCMP_ACT_'),
        operators: words(SECCOMP.CMP, 'SCMP_CMP_'),
        archs: words(SECCOMP.ARCH, 'SCMP_ARCH_'),
        knownFlags: flags,
        supportedFlags: flags,
      },
      apparmor: ENABLED,
      selinux: ENABLED,
      intelRdt: ENABLED,
      mountExtensions: { idmap: ENABLED },
    },
    annotations: {
      'io.github.seccomp.libseccomp.version': '2.5.4',
      'org.opencontainers.runc.checkpoint.enabled': 'true',
      'org.opencontainers.runc.commit': runc.commit,
      'org.opencontainers.runc.version': runc.version,
    },
    potentiallyUnsafeConfigAnnotations: ['bundle', 'org.systemd.property.', 'org.criu.config'],
  });
});
