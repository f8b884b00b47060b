// HUB_NAMES=... node record-api.mjs --prefix orcp --dir WORKDIR --assets ASSETS --out OUT.json SCENARIO.json
// Sends a scenario's requests to fresh real engines and writes the recording. The scenario has the format of a
// recording, with or without the responses. See README.md.
import fs from 'node:fs';
import { Cluster, sleep } from '../recorder/cluster.mjs';
import { http, answer, pick } from './exchange.mjs';
const args = {};
const rest = [];
for (let i = 2; i < process.argv.length; i++) {
  const a = process.argv[i];
  if (a.startsWith('--')) args[a.slice(2)] = process.argv[++i];
  else rest.push(a);
}
const scn = JSON.parse(fs.readFileSync(rest[0], 'utf8'));
const c = new Cluster({
  prefix: args.prefix,
  dir: args.dir,
  count: scn.nodes,
  assets: args.assets,
});
const vars = {};
const blobs = {};
const idx = (n) => +n.slice(4);
const subst = (s) => s.replace(/@([A-Z][A-Z0-9]*)@/g, (m, k) => (k in vars ? vars[k] : m));
const q = async (n, cmd) => (await c.exec(idx(n), cmd)).stdout.trim();

const TERMINAL = ['Shutdown', 'Failed', 'Complete', 'Rejected', 'Orphaned', 'Remove'];
async function running(n, svc) {
  const rows = (
    await q(
      n,
      `docker service ps ${svc} --no-trunc --format '{{.DesiredState}}|{{.CurrentState}}|{{.Node}}'`,
    )
  )
    .split('\n')
    .filter(Boolean);
  const down = (await q(n, `docker node ls --format '{{.Hostname}} {{.Status}}'`))
    .split('\n')
    .filter((l) => / Down/.test(l))
    .map((l) => l.split(' ')[0]);
  let k = 0;
  for (const r of rows) {
    const [want, cur, node] = r.split('|');
    const st = cur.split(' ')[0];
    if (want === 'Running') {
      if (st !== 'Running' || down.includes(node)) return -1;
      k++;
    } else if (want === 'Ready' || (!TERMINAL.includes(st) && !down.includes(node))) return -1;
  }
  return k;
}
const conditions = {
  async service(n, name, want) {
    return (
      (await running(n, name)) === +want.split('/')[0] &&
      !/updating|rollback_started/.test(
        await q(
          n,
          `docker service inspect ${name} -f '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}'`,
        ),
      )
    );
  },
  async tasks(n, name, state, num) {
    return (
      (await q(n, `docker service ps ${name} --format '{{.CurrentState}}'`))
        .split('\n')
        .filter((l) => l.split(' ')[0] === state).length >= +num
    );
  },
  async node(n, name, state) {
    return (await q(n, `docker node ls --format '{{.Hostname}} {{.Status}}'`))
      .split('\n')
      .includes(`${name} ${state}`);
  },
  async manager(n, name, state) {
    return (await q(n, `docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'`))
      .split('\n')
      .includes(`${name} ${state}`);
  },
  async lost(n) {
    return /does not have a leader/i.test(
      (await c.exec(idx(n), 'timeout 30 docker node ls')).stderr,
    );
  },
  async container(n, name, state) {
    if (state === 'gone') return (await c.exec(idx(n), `docker inspect ${name}`)).exit !== 0;
    return (
      await q(
        n,
        `docker inspect -f '{{.State.Status}} {{if .State.Health}}{{.State.Health.Status}}{{end}}' ${name}`,
      )
    )
      .split(' ')
      .includes(state);
  },
  async containers(n, num) {
    return (await q(n, 'docker ps -q')).split('\n').filter(Boolean).length === +num;
  },
  async sleep(n, s) {
    await sleep(s * 1000);
    return true;
  },
};
const t0 = Date.now();
const steps = [];
let bad = 0,
  count = 0;
try {
  await c.up();
  const sock = (n) => `/proc/${c.holders[idx(n)]}/root/run/docker.sock`;
  for (const st of scn.steps) {
    if (st.wait) {
      const w = st.wait.split(/\s+/);
      const n = st.node || 'node1';
      const end = Date.now() + (st.timeout || 60) * 1000;
      let ok = false;
      while (Date.now() < end) {
        if (await conditions[w[0]](n, ...w.slice(1))) {
          ok = true;
          break;
        }
        await sleep(150);
      }
      if (!ok) {
        bad++;
        console.error('!! wait failed', st.wait);
      }
      steps.push(st);
      continue;
    }
    if (st.power) {
      const i = idx(st.node);
      if (st.power === 'off') c.killNode(i);
      else if (st.power === 'stop') await c.stopDaemon(i);
      else await c.powerOn(i);
      steps.push(st);
      continue;
    }
    const { response: _, ...plain } = st;
    const r = st.request;
    let body = null;
    if (r.body !== undefined)
      body = Buffer.from(
        subst(
          JSON.stringify(
            r.fill
              ? {
                  ...r.body,
                  [r.fill.key]: Buffer.from(r.fill.text.repeat(r.fill.times)).toString('base64'),
                }
              : r.body,
          ),
        ),
      );
    else if (r.text !== undefined) body = Buffer.from(subst(r.text));
    else if (r.base64 !== undefined) body = Buffer.from(r.base64, 'base64');
    else if (r.bodyFrom) body = blobs[r.bodyFrom];
    const headers = {};
    for (const [k, v] of Object.entries(r.headers || {})) headers[k] = subst(v);
    count++;
    let res;
    const one = () =>
      http(
        sock(st.node),
        { method: r.method, path: subst(r.path), headers, body },
        { stdin: r.stdin, take: st.take, ms: st.ms },
      );
    try {
      const first = one();
      if (st.during) {
        await sleep(st.during.after || 700);
        for (const d of st.during.requests)
          await http(sock(st.node), {
            method: d.method,
            path: subst(d.path),
            headers: d.headers || {},
            body: d.body ? Buffer.from(JSON.stringify(d.body)) : null,
          });
      }
      res = await first;
    } catch (e) {
      bad++;
      console.error('!!', r.method, r.path, e.message);
      steps.push({ ...plain, response: { failed: e.message } });
      continue;
    }
    const a = answer(res, st);
    for (const [k, p] of Object.entries(st.save || {})) {
      if (p === '*') blobs[k] = res.body;
      else {
        vars[k] = pick(a, p);
        if (vars[k] === undefined) {
          bad++;
          console.error('!! nothing to save', k, p, r.path, JSON.stringify(a).slice(0, 300));
        }
      }
    }
    steps.push({ ...plain, response: a });
  }
} catch (e) {
  bad++;
  console.error('FATAL', e);
} finally {
  await c.down();
}
const { steps: _, ...head } = scn;
let doc = JSON.stringify({ ...head, steps }, null, 1) + '\n';
for (const [i, h] of (process.env.HUB_NAMES || '').split(',').entries())
  doc = doc.replaceAll(h, ['⟨HUB⟩', '⟨HUBAUTH⟩', '⟨HUBINDEX⟩'][i]); // Keep Docker Hub's hostnames out of the recordings.
fs.writeFileSync(args.out, doc);
console.error(
  `${scn.name}: ${count} requests, ${Math.round((Date.now() - t0) / 1000)} s${bad ? `, ${bad} PROBLEMS` : ''}`,
);
process.exit(bad ? 1 : 0);
