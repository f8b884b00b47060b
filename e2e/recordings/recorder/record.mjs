// node record.mjs --prefix orcA --dir WORKDIR --assets ASSETS --out OUT.json SCENARIO.txt
// Runs one scenario on real engines and writes the transcript. See ../README.md for the scenario language.
import fs from 'node:fs';
import { Cluster, sleep } from './cluster.mjs';
import { parse } from './parse.mjs';
const args = {};
const rest = [];
for (let i = 2; i < process.argv.length; i++) {
  const a = process.argv[i];
  if (a.startsWith('--')) args[a.slice(2)] = process.argv[++i];
  else rest.push(a);
}
const scn = parse(fs.readFileSync(rest[0], 'utf8'));
const c = new Cluster({
  prefix: args.prefix,
  dir: args.dir,
  count: scn.nodes,
  assets: args.assets,
});
const vars = {};
const subst = (s) => s.replace(/@([A-Z][A-Z0-9]*)@/g, (m, k) => (k in vars ? vars[k] : m));
const idx = (n) => +n.slice(4);
const q = async (n, cmd) => (await c.exec(idx(n), cmd)).stdout.trim();
const TERMINAL = ['Shutdown', 'Failed', 'Complete', 'Rejected', 'Orphaned', 'Remove'];

async function running(n, svc) {
  // Count the service's running tasks. The result is -1 while any task is still starting or stopping.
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
  let c = 0;
  for (const r of rows) {
    const [want, cur, node] = r.split('|');
    const st = cur.split(' ')[0];
    if (want === 'Running') {
      if (st !== 'Running' || down.includes(node)) return -1;
      c++;
    } else if (want === 'Ready') return -1;
    else if (!TERMINAL.includes(st) && !down.includes(node)) return -1;
  }
  return c;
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
  async update(n, name, state) {
    return (
      (await q(
        n,
        `docker service inspect ${name} -f '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}'`,
      )) === state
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
  async leader(n) {
    return (await q(n, `docker node ls --format '{{.ManagerStatus}}'`)).includes('Leader');
  },
  async lost(n) {
    return /does not have a leader/i.test(
      (await c.exec(idx(n), 'timeout 30 docker node ls')).stderr,
    );
  },
  async container(n, name, state) {
    if (state === 'gone') return (await c.exec(idx(n), `docker inspect ${name}`)).exit !== 0;
    const s = await q(
      n,
      `docker inspect -f '{{.State.Status}} {{if .State.Health}}{{.State.Health.Status}}{{end}}' ${name}`,
    );
    return s.split(' ').includes(state);
  },
  async containers(n, num) {
    return (await q(n, 'docker ps -q')).split('\n').filter(Boolean).length === +num;
  },
  async ok(n, ...cmd) {
    return (await c.exec(idx(n), cmd.join(' '))).exit === 0;
  },
  async sleep(n, s) {
    await sleep(s * 1000);
    return true;
  },
};
function putFile(n, path, content, mode) {
  const b = Buffer.from(content).toString('base64');
  return c.exec(
    idx(n),
    `mkdir -p "$(dirname '${path}')" && echo ${b} | base64 -d > '${path}'${mode ? ` && chmod ${mode} '${path}'` : ''}`,
  );
}
const say = (...a) => {
  if (!args.quiet) console.error(...a);
};
const t0 = Date.now();
const steps = [];
let bad = 0;
try {
  await c.up();
  for (const st of scn.steps) {
    if (st.file) {
      await putFile(st.file.node, st.file.path, st.file.content, st.file.mode);
      steps.push(st);
      continue;
    }
    if (st.addif) {
      const { node, name, address } = st.addif;
      await c.exec(
        idx(node),
        `ip link add ${name} type veth peer name ${name}p && ip link set ${name}p up && ip addr add ${address} dev ${name} && ip link set ${name} up`,
      );
      steps.push(st);
      continue;
    }
    if (st.wait) {
      const w = st.wait.split(/\s+/);
      const n = st.node || 'node1';
      const end = Date.now() + (st.timeout || 90) * 1000;
      const b = Date.now();
      let ok = false;
      while (Date.now() < end) {
        if (await conditions[w[0]](n, ...w.slice(1))) {
          ok = true;
          break;
        }
        await sleep(250);
      }
      if (!ok) {
        bad++;
        say(`!! wait failed: ${st.wait}`);
        if (w[0] === 'service') say(await q(n, `docker service ps --no-trunc ${w[1]}`));
      }
      steps.push({ ...st, duration_ms: Date.now() - b, ...(ok ? {} : { failed: true }) });
      continue;
    }
    if (st.power) {
      const i = idx(st.node);
      if (st.power === 'off') c.killNode(i);
      else if (st.power === 'on') await c.powerOn(i);
      else if (st.power === 'stop') await c.stopDaemon(i);
      else if (st.power === 'start') await c.powerOn(i);
      steps.push(st);
      continue;
    }
    const r = await c.exec(idx(st.node), subst(st.cmd), {
      stdin: st.stdin && subst(st.stdin),
      tty: st.tty,
      timeout: (st.timeout || 120) * 1000,
    });
    if (st.save) vars[st.save] = r.stdout.trim();
    steps.push({ ...st, ...r });
    say(
      `${st.node}$ ${st.cmd}\n${r.stdout}${r.stderr ? '[err] ' + r.stderr : ''}${r.exit ? `[exit ${r.exit}]` : ''}`,
    );
  }
} catch (e) {
  bad++;
  console.error('FATAL', e);
} finally {
  await c.down();
}
const { steps: _, ...head } = scn;
const engine = {
  client: '20.10.24',
  server: '20.10.24',
  storage: 'overlay2',
  cgroup: 'v1 cgroupfs',
};
fs.writeFileSync(args.out, JSON.stringify({ ...head, engine, steps }, null, 1) + '\n');
console.error(
  `${scn.name}: ${steps.filter((s) => s.cmd).length} commands, ${Math.round((Date.now() - t0) / 1000)} s${bad ? `, ${bad} PROBLEMS` : ''}`,
);
process.exit(bad ? 1 : 0);
