/** Limits on memory, CPUs and processes: those that the daemon refuses, and those that a container reaches. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';

const compose = (...lines: string[]) => ({
  'compose.yaml': `services:\n  idle:\n    image: nginx\n    cpus: 1\n  web:\n    image: nginx\n${lines.map((line) => `    ${line}\n`).join('')}`,
});
const FORKS = "sh -c 'for i in 1 2 3 4 5 6 7; do sleep 900 & done; wait'";
const python = (script: string) => ({
  files: { 'app.py': `import time\n${script}\n` },
  run: ['docker run -d --name app -m 64m -v /root:/r python:alpine python /r/app.py; sleep 16'],
});

sampledWhyCases(2, [
  {
    name: 'a memory limit without a unit',
    run: ['docker run -d -m 512 nginx'],
    rule: 'memory below the minimum',
    kinds: ['memory-without-unit'],
    says: '`-m` is 512 bytes',
    cures: '-m 512m',
  },
  {
    name: 'a memory limit below the minimum',
    run: ['docker run --memory=1k alpine'],
    rule: 'memory below the minimum',
    kinds: ['memory-below-minimum'],
    says: '`--memory` is `1k`, and the minimum is 6 MiB',
  },
  {
    name: 'a higher memory limit without more swap',
    run: ['docker run -d --name web -m 100m nginx', 'docker update -m 400m web'],
    rule: 'update keeps the swap limit',
    kinds: ['swap-limit-kept'],
    says: '`--memory-swap` of 200 MiB',
    cures: '--memory-swap 800m',
  },
  {
    name: 'a first memory limit without swap',
    run: ['docker run -d --name web nginx', 'docker update -m 400m web'],
    rule: 'update keeps the swap limit',
    kinds: ['swap-limit-unset'],
    cures: '--memory-swap 800m',
  },
  {
    name: 'a swap limit that leaves out the memory',
    run: ['docker run -d -m 200m --memory-swap 100m nginx'],
    rule: 'swap limit below memory',
    kinds: ['swap-below-memory'],
    cures: '--memory-swap 200m',
  },
  {
    name: 'a reservation above the memory limit',
    run: ['docker run -d -m 100m --memory-reservation 200m nginx'],
    rule: 'reservation above the limit',
    kinds: ['reservation-above-limit'],
  },
  {
    name: 'more CPUs than the node has',
    run: ['docker run -d --cpus 4 nginx'],
    rule: 'more CPUs than the node',
    kinds: ['too-many-cpus'],
    says: '`--cpus` is `4`, but `node1` has only 2 CPUs',
    cures: '--cpus 2',
  },
  {
    name: 'more CPUs than the node has, in Compose',
    files: compose('cpus: "4"'),
    run: ['docker compose up -d'],
    rule: 'more CPUs than the node',
    kinds: ['too-many-cpus', 'limit-line'],
    says: 'line 7 of `/root/compose.yaml`',
    cures: 'cpus: "2"',
  },
  {
    name: 'more CPUs than the node has, under `deploy`',
    files: compose('container_name: site', 'deploy: { resources: { limits: { cpus: 8 } } }'),
    run: ['docker compose up -d'],
    rule: 'more CPUs than the node',
    kinds: ['too-many-cpus', 'limit-line'],
    cures: '{ cpus: "2" }',
  },
  {
    name: 'an update to a CPU that the node lacks',
    run: ['docker run -d --name web nginx', 'docker update --cpuset-cpus 1-2 web'],
    rule: 'cpuset beyond the node',
    kinds: ['cpuset-unavailable'],
    cures: '--cpuset-cpus 0-1',
  },
  {
    name: 'a shell at the limit on processes',
    run: [`docker run -d --name app --pids-limit 5 alpine ${FORKS}; sleep 2`],
    rule: 'process limit reached',
    kinds: ['exited', 'pids-limit'],
    says: 'limit of 5 processes',
    cures: '--pids-limit 100',
  },
  {
    name: "a shell at its user's limit on processes",
    run: [`docker run -d --name app -u 4000 --ulimit nproc=5 alpine ${FORKS}; sleep 2`],
    rule: 'process limit reached',
    kinds: ['exited', 'nproc-limit'],
  },
  {
    name: 'an exec at the limit on processes',
    run: ['docker run -d --name app --pids-limit 1 alpine sleep 900', 'docker exec app ls'],
    rule: 'process limit reached',
    kinds: ['command-failed', 'pids-limit'],
  },
  {
    name: 'a health check at the limit on processes',
    run: [
      'docker run -d --pids-limit 1 --health-interval 1s --health-cmd true alpine sleep 900; sleep 6',
    ],
    rule: 'process limit reached',
    kinds: ['unhealthy', 'pids-limit'],
  },
  {
    name: 'a leak, which a higher limit only delays',
    ...python('kept = []\nwhile True:\n    kept.append(bytearray(5_000_000))\n    time.sleep(1)'),
    rule: 'killed for lack of memory',
    kinds: ['memory-limit'],
    cures: '-m 512m',
    costs: 'A higher limit only delays the kill',
  },
  {
    name: 'decoy: memory that stops growing',
    ...python('kept = bytearray(90_000_000)\ntime.sleep(900)'),
    rule: 'killed for lack of memory',
    kinds: ['memory-limit'],
    cures: '-m 512m',
    neverCosts: /grew/,
  },
]);
