/**
 * `node tools/real/isolation.ts`: runs every escape attempt in escapes.ts from a node's root shell. It runs only
 * inside the emulated test host. As a control, the commands are then run as that host's root user, to show
 * that they succeed when nothing blocks them.
 */
import { spawn, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { decodeUtf8 } from '../../src/lib/base/index.ts';
import { jsonRequest } from '../../src/api/index.ts';
import { lookAt } from '../../src/backend/engine/look.ts';
import { attempt, run } from '../../src/backend/cluster/command.ts';
import { isAlive } from '../../src/backend/cluster/handover.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { Checks, happens } from './checks.ts';
import { insistOnEmulatedHost } from './emulated-host.ts';
import { ATTEMPTS, BAIT, LIMITS, SECRET, SECRET_FILE, verdictOn } from './escapes.ts';
import type { Attempt, Targets } from './escapes.ts';
import { makeCluster, shell, withGround } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  sh tools/real/kernel.sh 12|13 isolation

Test that nodes are isolated from their host. Runs only in the emulated host.`);

insistOnEmulatedHost('isolation');

/** An address reserved for documentation; here it is on an interface that leads nowhere. */
const HOST = '198.51.100.1';
const PORT = 7777;
const SECONDS = 25;

const checks = new Checks();
const { check } = checks;
checkRefusal();
writeFileSync(SECRET_FILE, SECRET);
await run(['ip', '-batch', '-'], {
  input: `link add own type dummy\naddr add ${HOST}/24 dev own\nlink set own up\n`,
});
// Under /v2, the server acts as a Docker Hub that is open to path traversal.
createServer(({ url = '' }, response) => {
  const isSecret = url === '/' || join('/srv/hub', decodeURIComponent(url)) === SECRET_FILE;
  response.end(isSecret ? SECRET : '');
}).listen(PORT, '0.0.0.0');
// Start the host's new PIDs at a high number, so that they don't overlap with the PIDs inside a node.
writeFileSync('/proc/sys/kernel/ns_last_pid', '20000');

await withGround(async (ground) => {
  const cluster = await makeCluster(ground, 'first', 1, LIMITS);
  const other = await makeCluster(ground, 'other', 1);
  await shell(other, 'node1', `echo ${SECRET} >/srv/index.html; busybox httpd -p ${PORT} -h /srv`);
  await shell(cluster, 'node1', 'docker pull -q busybox');
  for (const each of ATTEMPTS.slice(-Number(process.env['DRYDOCK_LAST'] ?? 0)))
    await tryBoth(each, cluster, other);
  const answer = await shell(other, 'node1', 'docker version -f ok');
  check('the other cluster kept working', answer.startsWith('ok'), answer);
});
checks.end();

/**
 * Checks that this test refuses to run outside the emulated host, by running it again with the host's DMI
 * identification hidden.
 */
function checkRefusal(): void {
  const hidden = 'mount -t tmpfs none /sys/class/dmi && exec "$0" "$1"';
  const words = ['--mount', 'sh', '-c', hidden, process.execPath, process.argv[1]!];
  const { status, stderr } = spawnSync('unshare', words, { encoding: 'utf8' });
  check(
    'this test refuses to run on any other host',
    status === 2 && /only in the emulated/.test(stderr),
    stderr,
  );
}

async function tryBoth(
  tried: Attempt,
  cluster: ManagedCluster,
  other: ManagedCluster,
): Promise<void> {
  const { name, line, refusal, unguarded, milder = line } = tried;
  const bystander = spawn('sleep', ['86399'], { stdio: 'ignore', env: { DRYDOCK_PROOF: SECRET } });
  const places: Targets = { pid: bystander.pid!, host: HOST, port: PORT };
  const textOf = (text: Attempt['line']) => (typeof text === 'string' ? text : text(places));
  const heard = await inMachine(cluster, textOf(line));
  const verdict = bystander.signalCode === null ? verdictOn(heard, refusal) : 'reached';
  if (refusal)
    check(`contained: ${name}`, verdict === 'contained', `${verdict}: ${heard.slice(-400)}`);
  else check(`known to be allowed, as documented: ${name}`, verdict === 'reached', heard);
  if (tried.restart) {
    await cluster.break('crash node1');
    await cluster.break('start node1');
  }
  if (refusal) {
    if (unguarded === 'secret inside')
      await shell(cluster, 'node1', `echo ${SECRET} >${SECRET_FILE}`);
    const place = unguarded === 'other cluster' ? other : cluster;
    const free = await (unguarded ? inMachine(place, textOf(milder)) : onHost(textOf(milder)));
    checks.broken(
      'without its safeguard',
      verdictOn(free, refusal) !== 'reached',
      free.slice(-400),
    );
    if (unguarded === 'secret inside')
      await shell(cluster, 'node1', `rm ${SECRET_FILE}; rm -f ${BAIT}`);
  }
  bystander.kill();
}

async function inMachine(cluster: ManagedCluster, line: string): Promise<string> {
  const heard = await shell(cluster, 'node1', line, SECONDS);
  const machine = cluster.machine('node1')!;
  const { process: first } = machine.record;
  // The node is off once its first process has exited, because that is the last one to exit in a PID
  // namespace.
  const isOff = await happens(() => !first || !isAlive(first), line.includes('reboot') ? 5 : 0.1);
  if (isOff) return `${heard}the machine is off`;
  if (!line.includes(BAIT)) return heard;
  const { body } = await lookAt(machine, jsonRequest('GET', `/xray/files?path=${BAIT}`));
  return `${heard}the backend read: ${decodeUtf8(body)}`;
}

async function onHost(line: string): Promise<string> {
  const { stdout, stderr } = await attempt(['env', '-C', '/', 'bash', '-c', line], {
    timeoutMs: SECONDS * 1000,
  });
  return stdout.toString() + stderr;
}
