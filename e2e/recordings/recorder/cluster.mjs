// Several Docker engines on one Linux host, on an isolated LAN. Each has its own network, mount and UTS
// namespaces.
import { spawn, execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
export const sleep = (ms) => new Promise((r) => setTimeout(r, ms));
const sh = (cmd) =>
  execFileSync('sh', ['-c', cmd], { stdio: ['ignore', 'pipe', 'pipe'] }).toString();
const here = path.dirname(fileURLToPath(import.meta.url));

export class Cluster {
  constructor({ prefix, dir, count, assets, hub = true, daemonArgs = [] }) {
    Object.assign(this, { prefix, dir, count, assets, hub, daemonArgs });
    this.holders = {};
    this.procs = [];
    this.stopped = new Set();
  }
  ns(i) {
    return `${this.prefix}${i}`;
  }
  async up() {
    const { prefix, dir, count, assets } = this;
    fs.rmSync(dir, { recursive: true, force: true });
    fs.mkdirSync(dir, { recursive: true });
    const lan = `${prefix}-lan`;
    let s = `set -e; ip netns add ${lan}; ip -n ${lan} link set lo up; ip -n ${lan} link add br0 type bridge; ip -n ${lan} addr add 192.168.0.100/24 dev br0; ip -n ${lan} link set br0 up;`;
    for (let i = 1; i <= count; i++) {
      const n = this.ns(i);
      s +=
        `ip netns add ${n}; ip link add eth0 netns ${n} type veth peer name v${i} netns ${lan}; ip -n ${lan} link set v${i} master br0 up;` +
        `ip -n ${n} link set lo up; ip -n ${n} addr add 192.168.0.${10 + i}/24 dev eth0; ip -n ${n} link set eth0 up; ip -n ${n} route add default dev eth0;`;
      fs.mkdirSync(`${dir}/${i}/root`, { recursive: true });
      fs.writeFileSync(`${dir}/${i}/hostname`, `node${i}\n`);
    }
    fs.writeFileSync(`${dir}/hosts`, '127.0.0.1\tlocalhost\n::1\tlocalhost\n');
    fs.writeFileSync(`${dir}/resolv.conf`, 'nameserver 192.168.0.100\n');
    sh(s);
    if (this.hub) {
      const p = spawn(
        'nsenter',
        [
          `--net=/run/netns/${lan}`,
          process.execPath,
          path.join(here, 'hub.mjs'),
          '192.168.0.100',
          `${assets}/store`,
          `${assets}/hub.key`,
          `${assets}/hub.crt`,
        ],
        { stdio: ['ignore', 'pipe', 'inherit'] },
      );
      this.procs.push(p);
      await new Promise((r) => p.stdout.once('data', r));
    }
    for (let i = 1; i <= count; i++) {
      const setup =
        `set -e; hostname node${i}; mount --make-rprivate /; mount -t tmpfs tmpfs /run; mkdir -p /run/docker /run/lock /var/lib/docker;` +
        `mount --bind ${dir}/${i}/hostname /etc/hostname; mount --bind ${dir}/hosts /etc/hosts; mount --bind ${dir}/resolv.conf /etc/resolv.conf;` +
        (this.hub ? `mount --bind ${assets}/ca.crt /etc/ssl/certs/ca-certificates.crt;` : '') +
        `mount --bind ${dir}/${i}/root /var/lib/docker; mount -t tmpfs tmpfs /root; mkdir -p /etc/docker; mount -t tmpfs tmpfs /etc/docker; cp -a /etc/skel/. /root/ 2>/dev/null || true; rm -f /root/.bash* /root/.profile; echo ok; exec sleep 100000`;
      const p = spawn(
        'nsenter',
        [`--net=/run/netns/${this.ns(i)}`, 'unshare', '-m', '-u', 'bash', '-c', setup],
        { stdio: ['ignore', 'pipe', 'inherit'] },
      );
      this.procs.push(p);
      this.holders[i] = p.pid;
      await new Promise((r, j) => {
        p.stdout.once('data', r);
        p.once('exit', () => j(new Error('holder died')));
      });
    }
    await Promise.all(Array.from({ length: count }, (_, k) => this.startDaemon(k + 1)));
  }
  enter(i) {
    return [
      'nsenter',
      '-t',
      String(this.holders[i]),
      '-n',
      '-m',
      '-u',
      'env',
      '-i',
      '-C',
      '/root',
      'PATH=/usr/sbin:/usr/bin:/sbin:/bin',
      'HOME=/root',
      'USER=root',
      'TERM=xterm',
    ];
  }
  async startDaemon(i) {
    const log = fs.openSync(`${this.dir}/${i}/dockerd.log`, 'a');
    const a = [
      ...this.enter(i),
      'dockerd',
      '--cgroup-parent',
      `/${this.ns(i)}`,
      '--storage-driver',
      'overlay2',
      '--insecure-registry',
      '192.168.0.0/24',
      ...this.daemonArgs,
    ];
    const p = spawn(a[0], a.slice(1), { stdio: ['ignore', log, log] });
    this.procs.push(p);
    for (let k = 0; k < 300; k++) {
      const r = await this.exec(
        i,
        'test -S /var/run/docker.sock && docker version -f {{.Server.Version}}',
      );
      if (r.exit === 0) {
        this.stopped.delete(i);
        return;
      }
      await sleep(150);
    }
    throw new Error(`daemon ${i} did not start`);
  }
  pids(i) {
    // List the node's processes: those in its mount namespace, and those in its containers' cgroups.
    const out = [];
    const mine = fs.readlinkSync(`/proc/${this.holders[i]}/ns/mnt`);
    for (const d of fs.readdirSync('/proc')) {
      if (!/^\d+$/.test(d) || +d === this.holders[i]) continue;
      try {
        const cg = fs.readFileSync(`/proc/${d}/cgroup`, 'utf8');
        if (fs.readlinkSync(`/proc/${d}/ns/mnt`) === mine || cg.includes(`:/${this.ns(i)}/`))
          out.push(+d);
      } catch {
        /* gone */
      }
    }
    return out;
  }
  killNode(i, sig = 'SIGKILL') {
    // Simulate a power loss by killing the daemon, the shims and the containers at once.
    for (let k = 0; k < 3; k++)
      for (const p of this.pids(i)) {
        try {
          process.kill(p, sig);
        } catch {
          /* gone */
        }
      }
    this.stopped.add(i);
  }
  daemonPid(i) {
    return +sh(`nsenter -t ${this.holders[i]} -m cat /var/run/docker.pid`);
  }
  async stopDaemon(i) {
    // Stop the daemon gracefully, with SIGTERM.
    const pid = this.daemonPid(i);
    process.kill(pid, 'SIGTERM');
    this.stopped.add(i);
    for (let k = 0; k < 200; k++) {
      if (!fs.existsSync(`/proc/${pid}`)) return;
      await sleep(100);
    }
  }
  async powerOn(i) {
    await this.exec(
      i,
      'rm -f /var/run/docker.pid /var/run/docker.sock /run/docker/containerd/containerd.pid',
    );
    await this.startDaemon(i);
  }
  exec(i, cmd, { stdin = '', tty = false, timeout = 120000 } = {}) {
    const e = this.enter(i);
    const q = "'" + cmd.replaceAll("'", "'\\''") + "'";
    const args = tty
      ? [...e.slice(1), 'script', '-qec', `stty cols 120 rows 40; sh -c ${q}`, '/dev/null']
      : [...e.slice(1), 'sh', '-c', cmd];
    return new Promise((res) => {
      const t0 = performance.now();
      const p = spawn(e[0], args, { stdio: ['pipe', 'pipe', 'pipe'], detached: true });
      let out = Buffer.alloc(0),
        er = Buffer.alloc(0),
        timedOut = false;
      const to = setTimeout(() => {
        timedOut = true;
        try {
          if (p.pid !== undefined) process.kill(-p.pid, 'SIGKILL');
        } catch {
          /* gone */
        }
      }, timeout);
      p.stdout.on('data', (b) => {
        out = Buffer.concat([out, b]);
      });
      p.stderr.on('data', (b) => {
        er = Buffer.concat([er, b]);
      });
      p.stdin.on('error', () => {});
      if (tty && stdin) {
        const parts = stdin.split(/(?<=\n)/);
        void (async () => {
          for (const x of parts) {
            await sleep(1200);
            p.stdin.write(x);
          }
          await sleep(1500);
          p.stdin.end();
        })();
      } else if (tty) {
        setTimeout(() => p.stdin.end(), timeout);
        p.on('exit', () => p.stdin.destroy());
      } else p.stdin.end(stdin);
      p.on('close', (code) => {
        clearTimeout(to);
        res({
          stdout: out.toString(),
          stderr: er.toString(),
          exit: timedOut ? 124 : code,
          duration_ms: Math.round(performance.now() - t0),
        });
      });
    });
  }
  async down() {
    for (let i = 1; i <= this.count; i++) {
      if (this.holders[i]) {
        this.killNode(i);
      }
    }
    await sleep(200);
    for (let i = 1; i <= this.count; i++) {
      if (this.holders[i]) {
        this.killNode(i);
        try {
          process.kill(this.holders[i], 'SIGKILL');
        } catch {
          /* gone */
        }
      }
    }
    for (const p of this.procs) {
      try {
        p.kill('SIGKILL');
      } catch {
        /* gone */
      }
    }
    await sleep(200);
    for (let i = 1; i <= this.count; i++) {
      try {
        sh(`ip netns del ${this.ns(i)}`);
      } catch {
        /* none */
      }
    }
    try {
      sh(`ip netns del ${this.prefix}-lan`);
    } catch {
      /* none */
    }
    for (let i = 1; i <= this.count; i++) {
      try {
        sh(
          `for c in /sys/fs/cgroup/*/${this.ns(i)}; do find $c -depth -type d -exec rmdir {} + 2>/dev/null; done; true`,
        );
      } catch {
        /* none */
      }
    }
    try {
      fs.rmSync(this.dir, { recursive: true, force: true });
    } catch (e) {
      console.error('rm', e.code);
    }
  }
}
