/** The module `os`. */
'use strict';
const text = (path) => {
  try {
    return $.readText(path);
  } catch {
    return '';
  }
};
const memory = (name) =>
  +(new RegExp(name + ':\\s+(\\d+)').exec(text('/proc/meminfo')) || [0, 0])[1] * 1024;
function availableParallelism() {
  const mask = parseInt(
    (/^Cpus_allowed:\s*(\w+)/m.exec(text('/proc/self/status')) || [0, '1'])[1],
    16,
  );
  const allowed = mask.toString(2).split('1').length - 1;
  const [major, minor] = process.versions.node.split('.').map(Number);
  // libuv 1.49, from Node 22.12, also reads the cgroup's quota.
  if (major * 100 + minor < 2212) return allowed;
  const older = (name) => text(`/sys/fs/cgroup/cpu/cpu.cfs_${name}_us`);
  const limit = text('/sys/fs/cgroup/cpu.max') || `${older('quota')} ${older('period')}`;
  const [quota, period] = limit.split(/\s+/).map(Number);
  return quota > 0 ? Math.min(allowed, Math.max(1, Math.floor(quota / period))) : allowed;
}
const numbers = {
  HUP: 1,
  INT: 2,
  QUIT: 3,
  ILL: 4,
  TRAP: 5,
  ABRT: 6,
  BUS: 7,
  FPE: 8,
  KILL: 9,
  USR1: 10,
  SEGV: 11,
  USR2: 12,
  PIPE: 13,
  ALRM: 14,
  TERM: 15,
  CHLD: 17,
  CONT: 18,
  STOP: 19,
  TSTP: 20,
};
const signals = {};
for (const name of Object.keys(numbers)) signals['SIG' + name] = numbers[name];
module.exports = {
  EOL: '\n',
  devNull: '/dev/null',
  hostname: () => $.who().hostname,
  type: () => 'Linux',
  platform: () => 'linux',
  arch: () => 'x64',
  machine: () => 'x86_64',
  endianness: () => 'LE',
  release: () => $.who().release,
  version: () => $.who().version,
  uptime: () => $.clock().monotonicUs / 1e6,
  tmpdir: () => process.env.TMPDIR || '/tmp',
  homedir: () => process.env.HOME ?? require('_users').current('uv_os_homedir').homedir,
  totalmem: () => memory('MemTotal'),
  freemem: () => memory('MemAvailable'),
  loadavg: () => text('/proc/loadavg').split(' ').slice(0, 3).map(Number),
  cpus: () =>
    (text('/proc/cpuinfo').match(/^model name.*$/gm) || ['']).map((line) => ({
      model: line.split(': ')[1] || '',
      speed: 0,
      times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
    })),
  availableParallelism,
  userInfo: () => require('_users').current('uv_os_get_passwd'),
  networkInterfaces: () => {
    const made = {};
    for (const [name, cidr, mac] of $.interfaces()) {
      const [address, bits] = cidr.split('/');
      const netmask = [0, 8, 16, 24]
        .map((from) => Math.max(0, Math.min(8, bits - from)))
        .map((n) => 256 - 2 ** (8 - n))
        .join('.');
      (made[name] = made[name] || []).push({
        address,
        netmask,
        family: 'IPv4',
        mac,
        internal: name === 'lo',
        cidr,
      });
    }
    return made;
  },
  constants: { signals },
};
