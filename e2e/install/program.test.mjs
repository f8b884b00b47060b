// A user's tests, which follow today's manual. Edit them when the manual changes.
// installed.spec.ts runs them beside an installed `drydock-swarm`.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { startSwarm } from 'drydock-swarm';

const folder = mkdtempSync(join(tmpdir(), 'drydock-program-'));
after(() => rmSync(folder, { recursive: true }));

const total = (counts) => Object.values(counts).reduce((sum, count) => sum + count, 0);
const version = async (swarm) =>
  (await swarm.exec("docker version --format '{{.Server.Version}}'")).stdout;
const ECHO = `require("http").createServer((q, r) => q.on("data", (d) => r.write(q.method + q.url + d)).on("end", () => r.end())).listen(80)`;

/** A deterministic cluster, which stops when the test ends. */
async function started(t, options) {
  const swarm = await startSwarm({ speed: 0, date: '2026-08-22T09:00:00Z', ...options });
  t.after(() => swarm.stop());
  return swarm;
}

/** One replica, which can answer 5 requests per second. */
async function shop(t) {
  const swarm = await started(t, { nodes: 1, managers: 1 });
  const made = await swarm.exec(
    'docker service create --name shop -p 80:80 --limit-cpu 0.25 lab/shop',
  );
  assert.equal(made.exitCode, 0);
  return swarm;
}

test('a service outlives its leader, and a saved run resumes', async (t) => {
  const swarm = await started(t, { nodes: 3, managers: 3 });
  assert.deepEqual(
    swarm.nodes.map(({ name }) => name),
    ['node1', 'node2', 'node3'],
  );
  assert.match(swarm.nodes[0].dockerHost, /^tcp:\/\/127\.0\.0\.1:\d+$/);
  const made = await swarm.exec('docker service create --detach --name web --replicas 3 nginx');
  assert.equal(made.exitCode, 0);
  await swarm.wait('service web 3/3');
  assert.equal(typeof (await swarm.chaos('crash node1')), 'string');
  await swarm.wait('leader', { node: 'node2' });
  await swarm.wait('node node1 Down', { node: 'node2' });
  const file = join(folder, 'failed.json');
  await swarm.saveRun(file);
  assert.equal(JSON.parse(readFileSync(file, 'utf8')).version, 1);
  await swarm.stop();

  const again = await started(t, { run: file });
  const list = 'docker node ls --format "{{.Hostname}} {{.Status}}" | sort';
  const { stdout } = await again.exec(list, { node: 'node2' });
  assert.equal(stdout, 'node1 Down\nnode2 Ready\nnode3 Ready\n');
});

test('the same steps give the same run, and failures are reported', async (t) => {
  const ids = [];
  for (const _ of [1, 2]) {
    const swarm = await started(t, { nodes: 1, managers: 1, seed: 7 });
    ids.push((await swarm.exec('docker node ls -q; date -u +%F')).stdout);
    assert.deepEqual(await swarm.exec('cat; echo no >&2; exit 3', { stdin: 'text' }), {
      exitCode: 3,
      stdout: 'text',
      stderr: 'no\n',
    });
    await assert.rejects(swarm.wait('service none 1/1', { seconds: 5 }));
    await assert.rejects(swarm.chaos('no such fault'));
    await swarm.stop();
  }
  assert.match(ids[0], /^\w{25}\n2026-08-22\n$/);
  assert.equal(ids[0], ids[1]);
});

test('other languages have the Engine API and /_drydock', async (t) => {
  const swarm = await started(t, { nodes: 2, managers: 1, engineVersion: '20.10', speed: 1 });
  const { url } = swarm.nodes[0];
  const post = (what, body) => fetch(`${url}/_drydock/${what}`, { method: 'POST', body });
  assert.equal(await (await fetch(`${url}/_ping`)).text(), 'OK');
  assert.match((await (await fetch(`${url}/version`)).json()).Version, /^20\.10\./);
  assert.equal((await (await fetch(`${url}/v1.41/nodes`)).json()).length, 2);
  const asked = await post('exec', '{"command": "cat", "stdin": "text", "node": "node2"}');
  assert.deepEqual(await asked.json(), { exitCode: 0, stdout: 'text', stderr: '' });
  assert.equal((await post('chaos', 'crash node2')).status, 200);
  assert.equal((await post('wait', '{"for": "node node2 Down", "seconds": 60}')).status, 200);
  assert.equal((await post('wait', '{"for": "node node2 Ready", "seconds": 2}')).status, 409);
  assert.equal((await post('wait', '10')).status, 200);
  assert.equal((await post('clock', '{"speed": 10}')).status, 200);
  await swarm.setSpeed(0);
  assert.equal((await (await fetch(`${url}/_drydock/run`)).json()).scenario.nodes, 2);
});

test('traffic is counted, and continues in a saved run', async (t) => {
  const swarm = await started(t, { nodes: 2, managers: 1 });
  await swarm.exec('docker service create --detach --name web --replicas 2 -p 80:80 nginx:1.27');
  await swarm.wait('service web has all its replicas running');
  await swarm.wait(5);
  await swarm.chaos('traffic 80 10');
  await swarm.wait('at least 50 requests were answered by nginx:1.27 and none failed');
  const healthy = await swarm.traffic();
  assert.deepEqual(Object.keys(healthy.answered), ['nginx:1.27']);
  assert.deepEqual(healthy.failed, {});
  assert.equal(typeof healthy.seconds[0].second, 'number');

  await swarm.chaos('block node2 4789/udp');
  await swarm.wait('at least 5 requests failed');
  const broken = await swarm.traffic();
  assert.ok(broken.failed.timeout >= 5);
  assert.equal(typeof broken.seconds.find((each) => each.firstFailure).firstFailure.why, 'string');
  assert.deepEqual(await (await fetch(`${swarm.nodes[0].url}/_drydock/traffic`)).json(), broken);

  // PowerShell's `>` saves text as UTF-16.
  const file = join(folder, 'run.json');
  await swarm.saveRun(file);
  writeFileSync(file, `\ufeff${readFileSync(file, 'utf8')}`, 'utf16le');
  await swarm.stop();
  const again = await started(t, { run: file });
  await again.wait('traffic is flowing to port 80');
  assert.ok(total((await again.traffic()).answered) >= total(broken.answered));
  await again.chaos('traffic stop');
  await again.wait(3);
  await again.chaos('traffic reset');
  assert.equal(total((await again.traffic()).answered), 0);
});

test('faults are accepted, and `printed` reads the last command', async (t) => {
  const swarm = await started(t, { nodes: 2, managers: 1 });
  const lines = ['block node2 7946', 'unblock node2', 'mtu all 1400', 'mtu all off'];
  lines.push('election-timeout 3s', 'fanout 2', 'placeholder on', 'placeholder slow 5s');
  lines.push('placeholder fail', 'placeholder ok', 'placeholder off', 'mend');
  for (const line of lines) assert.equal(typeof (await swarm.chaos(line)), 'string');
  await swarm.exec('echo done');
  await swarm.wait('node1 printed "done"');
  assert.equal((await swarm.exec('chaos limits --used')).exitCode, 0);
});

test('a large cluster has racks and zones', async (t) => {
  const swarm = await started(t, { nodes: 60, managers: 3 });
  assert.equal(swarm.nodes.length, 60);
  await swarm.chaos('crash rack3');
  await swarm.wait('rack3 is down');
  const { stdout } = await swarm.exec("docker node ls --format '{{.Status}}' | grep -c Down");
  assert.equal(stdout, '10\n');
});

test('the default is Docker 29, and the fix for a wrong port works', async (t) => {
  const swarm = await started(t, { nodes: 1 });
  assert.match(await version(swarm), /^29\./);
  await swarm.exec('docker run -d --name web -p 25280:8080 nginx');
  await swarm.wait(2);
  assert.notEqual((await swarm.exec('curl -sS localhost:25280')).exitCode, 0);

  const why = await swarm.why();
  assert.equal(why.verdict, 'cause');
  assert.match(why.text, /8080/);
  assert.equal(why.links[0].relation, 'symptom');
  assert.equal(why.links.at(-1).relation, 'because');
  assert.equal(why.links[0].shownBy.node, 'node1');
  assert.equal(typeof why.links[0].fact.kind, 'string');

  const ask = (query) => fetch(`${swarm.nodes[0].url}/_drydock/why${query}`);
  assert.equal((await (await ask('')).json()).text, why.text);
  assert.equal((await ask('?object=nonsense:x')).status, 400);
  assert.equal((await ask('?object=container:missing')).status, 404);

  for (const { command } of why.fix.commands) await swarm.exec(command);
  await swarm.wait(2);
  assert.equal((await swarm.exec(why.fix.probe.command)).exitCode, 0);
  assert.equal((await swarm.why('container:web')).verdict, 'no-failure');
});

test('engineVersion asks for Docker 28, and containerStart slows a start', async (t) => {
  const swarm = await started(t, { engineVersion: '28', nodes: 1, containerStart: '5s' });
  assert.match(await version(swarm), /^28\./);
  await swarm.exec('docker pull alpine');
  const now = async () => (await (await fetch(`${swarm.nodes[0].url}/_drydock/clock`)).json()).now;
  const before = await now();
  await swarm.exec('docker run -d alpine sleep infinity');
  assert.ok((await now()) - before >= 4e6);
});

test('a named traffic target notices a hung container', async (t) => {
  const swarm = await started(t, { nodes: 1, managers: 1 });
  await swarm.exec('docker service create --name web -p 25281:80 nginx:1.29');
  await swarm.chaos('traffic add front port=25281 rate=5');
  await swarm.wait(5);
  assert.ok((await swarm.traffic()).answered['nginx:1.29'] >= 20);
  const { stdout } = await swarm.exec("docker ps --format '{{.Names}}'");
  await swarm.chaos(`hang ${stdout.trim()} on node1`);
  await swarm.wait(6);
  assert.ok((await swarm.traffic()).failed.timeout >= 5);
});

test('a fix lists its costs, and says when it replaces the failed command', async (t) => {
  const swarm = await started(t, { nodes: 1 });
  await swarm.exec('docker run -d --name web alpine sleep infinity');
  assert.notEqual((await swarm.exec('docker run -d --name web alpine sleep 999')).exitCode, 0);

  const { fix, untriedFix } = await swarm.why();
  assert.equal(untriedFix, undefined);
  assert.ok(fix.costs.every((cost) => typeof cost === 'string'));
  assert.equal(fix.isRetry, true);
  assert.deepEqual(fix.probe, fix.commands.at(-1));
  for (const { command } of fix.commands) assert.equal((await swarm.exec(command)).exitCode, 0);
});

test('timers can be fired', async (t) => {
  const swarm = await started(t, { nodes: 3, managers: 3 });
  for (const line of [
    'heartbeat node1',
    'probe node1',
    'probe node1 node3',
    'expire-suspicion node1',
  ])
    assert.equal(typeof (await swarm.chaos(line)), 'string');
  await swarm.chaos('campaign node2');
  await swarm.chaos('heartbeat node1');
  await swarm.wait('a manager other than node1 leads');
  await assert.rejects(swarm.chaos('drop message 999999'), /not in flight/);
});

test('tcpdump captures gossip', async (t) => {
  const swarm = await started(t, { nodes: 2, managers: 1 });
  const { exitCode, stdout } = await swarm.exec('tcpdump -tn -c 2 udp port 7946');
  assert.equal(exitCode, 0);
  assert.match(
    stdout,
    /^IP 192\.168\.0\.1[12]\.7946 > 192\.168\.0\.1[12]\.7946: UDP, length \d+$/m,
  );
});

test('traffic has its attempts and times, in total and for each second', async (t) => {
  const swarm = await shop(t);
  const before = await swarm.traffic();
  assert.equal(before.attempts, 0);
  assert.equal(before.time, undefined);

  await swarm.chaos('traffic 80 2');
  await swarm.wait('95% of the last 20 requests were answered within 0.5 seconds');
  const { answered, failed, attempts, time, seconds } = await swarm.traffic();
  assert.equal(attempts, total(answered) + total(failed));
  assert.ok(time.medianUs >= 50_000 && time.medianUs <= time.p95Us && time.p95Us < 500_000);
  assert.equal(total(seconds.map((second) => second.attempts)), attempts);
  for (const second of seconds) assert.equal(second.time !== undefined, total(second.answered) > 0);
});

test('a retried request counts once, and a new rate keeps the counts', async (t) => {
  const swarm = await shop(t);
  await swarm.chaos('traffic 80 2 timeout=1s retries=3 backoff=200ms');
  await swarm.wait('at least 10 requests were answered');
  await swarm.chaos('traffic rate 12');
  assert.ok(total((await swarm.traffic()).answered) >= 10);

  await swarm.wait('the last 50 requests needed at least 150 attempts');
  const { answered, failed, attempts } = await swarm.traffic();
  assert.ok(failed.timeout > 0);
  assert.ok(attempts > 2 * (total(answered) + total(failed)));
});

test('a target has retries and its own rate', async (t) => {
  const swarm = await shop(t);
  await swarm.chaos('traffic add till port=80 rate=1 timeout=500ms retries=1 backoff=100ms');
  await swarm.chaos('traffic rate 12 till');
  await swarm.wait('at least 20 requests failed');
  const { answered, failed, attempts } = await swarm.traffic();
  assert.ok(attempts > total(answered) + total(failed));
});

test('chaos traffic send makes one request, and chaos traffic prints its answer', async (t) => {
  const swarm = await started(t, { nodes: 1, managers: 1 });
  const made = await swarm.exec(
    `docker run -d -p 8000:80 node:22-alpine node -e '${ECHO}' && sleep 2`,
  );
  assert.equal(made.exitCode, 0);
  await swarm.chaos('traffic send node1 8000 PUT /kv/fruit apple');
  const { stdout } = await swarm.exec('sleep 1; chaos traffic');
  assert.match(stdout, /200/);
  assert.match(stdout, /PUT\/kv\/fruitapple/);
});

test('each link of an explanation names its rule', async (t) => {
  const swarm = await started(t, { nodes: 1, managers: 1 });
  await swarm.exec('docker run -d --name db postgres:17; sleep 5');
  const explanation = await swarm.why('container:db');
  assert.equal(explanation.verdict, 'cause');
  assert.match(explanation.text, /POSTGRES_PASSWORD/);
  assert.ok(explanation.links.length > 0);
  // The names themselves may change.
  for (const link of explanation.links) assert.equal(typeof link.rule, 'string');

  const { port } = new URL(swarm.nodes[0].dockerHost);
  const response = await fetch(`http://127.0.0.1:${port}/_drydock/why?object=container:db`);
  assert.deepEqual((await response.json()).links, explanation.links);
});
