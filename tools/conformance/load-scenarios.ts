/**
 * Scenarios about CPU sharing, overload and updates, which are measured the same way on a real engine and on the
 * simulator. Each runs on one new node. Those about overload use the rates and limits of the demos about load.
 */
import { sumOfCounts } from '../../src/api/index.ts';
import type { LabCluster } from '../../src/labs/writing.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';

type Engine = Pick<LabCluster, 'now' | 'exec' | 'chaos' | 'runFor' | 'requests'>;

/** A scenario's results, by what was measured. A name ends with its unit, which decides the tolerance. */
export type Readings = Record<string, number>;

export const recordingOf = (name: string) =>
  new URL(`../../e2e/recordings/load/${name}.json`, import.meta.url);

const STATS_SAMPLES = 4;
/** The time that a change is given to take effect before it is measured. */
const SETTLE_SECONDS = 3;
const SHOP = 'docker service create -q --name shop --limit-cpu 0.25 -p 8088:80';
const HEALTH = "--health-cmd 'wget -qO- 127.0.0.1/health' --health-interval 2s --health-retries 2";
/** A busy loop that is cheap to simulate from its first second. */
const SPIN = 'python -c "import time\nwhile True: time.process_time()"';
const FLASK_FILES = `cat >app.py <<'END'
from flask import Flask
app = Flask(__name__)
@app.get("/")
def index():
    return "ok"
app.run(host="0.0.0.0", port=80)
END
cat >Dockerfile <<'END'
FROM python:3.13-alpine
RUN pip install flask
COPY app.py /
CMD ["python", "/app.py"]
END`;

class Experiment {
  private readonly engine: Engine;
  readonly readings: Readings = {};

  constructor(engine: Engine) {
    this.engine = engine;
  }

  async run(command: string): Promise<string> {
    const { stdout, stderr, exitCode } = await this.engine.exec('node1', command);
    if (exitCode !== 0) throw new Error(`${command}: ${stderr}`);
    return stdout;
  }

  async wait(seconds: number): Promise<void> {
    await this.engine.runFor(seconds * SECOND_US);
  }

  async traffic(settings: string, seconds: number): Promise<void> {
    const { text, exitCode } = await this.engine.chaos(`traffic 8088 ${settings}`);
    if (exitCode !== 0) throw new Error(text);
    await this.wait(seconds);
  }

  /** Counts the requests that end while `work` runs. */
  private async count(work: () => Promise<void>) {
    const totals = () => {
      const report = this.engine.requests!();
      return { answered: sumOfCounts(report?.answered), failed: sumOfCounts(report?.failed) };
    };
    const before = totals();
    const start = this.engine.now;
    await work();
    const after = totals();
    return {
      answered: after.answered - before.answered,
      failed: after.failed - before.failed,
      seconds: (this.engine.now - start) / SECOND_US,
    };
  }

  async readAnswered(what: string, work = () => this.wait(8)): Promise<void> {
    const { answered, failed } = await this.count(work);
    this.readings[`${what}, % answered`] = Math.round((100 * answered) / (answered + failed));
  }

  async readLost(what: string, times: number, command: string): Promise<void> {
    const { failed } = await this.count(async () => {
      for (let i = 0; i < times; i++) await this.run(command);
      await this.wait(SETTLE_SECONDS);
    });
    this.readings[`${what}, requests lost`] = failed;
  }

  async readRate(what: string): Promise<void> {
    const { answered, seconds } = await this.count(() => this.wait(30));
    this.readings[`${what}, answers per second`] = Math.round((10 * answered) / seconds) / 10;
  }

  /** Starts two busy containers on one CPU, and reads the first one's part of the CPU time that both get. */
  async readShare(what: string, ...containers: (readonly [flags: string, workers: number])[]) {
    for (const [i, [flags, workers]] of containers.entries()) {
      const script = `for i in $(seq ${workers}); do ${SPIN} & done; wait`;
      await this.run(
        `docker run -d --name busy${i} --cpuset-cpus 0 ${flags} lab/shop sh -c '${script}'`,
      );
    }
    await this.wait(SETTLE_SECONDS);
    let first = 0;
    let both = 0;
    for (let sample = 0; sample < STATS_SAMPLES; sample++) {
      const stats = await this.run('docker stats --no-stream --format "{{.Name}} {{.CPUPerc}}"');
      for (const [, name, percent] of stats.matchAll(/(\S+) ([\d.]+)%/g)) {
        both += Number(percent);
        if (name === 'busy0') first += Number(percent);
      }
    }
    this.readings[`${what}, % of CPU time`] = Math.round((100 * first) / both);
    await this.run('docker rm -f busy0 busy1');
  }
}

/** A steady load, and a rush that ends. The service can take 5 requests per second. */
async function rush(it: Experiment, retries: number): Promise<void> {
  const client = `timeout=2s retries=${retries}`;
  await it.run(`${SHOP} lab/shop`);
  await it.traffic(`3 ${client}`, SETTLE_SECONDS);
  await it.readAnswered('before the rush');
  await it.traffic(`10 ${client}`, 4);
  await it.traffic(`3 ${client}`, 20);
  await it.readAnswered('20 s after the rush');
  if (retries === 0) return;
  await it.traffic('3 timeout=2s retries=0', 25);
  await it.readAnswered('25 s after the retries end');
}

/** A rush that only slows patient clients, unless a health check gives up sooner than they do. */
async function busyTasks(it: Experiment, timeout: string): Promise<void> {
  await it.run(`${SHOP} --replicas 2 ${HEALTH} --health-timeout ${timeout} lab/shop`);
  await it.traffic('4 timeout=10s', SETTLE_SECONDS);
  await it.readAnswered('before the rush');
  const before = (await it.run('docker ps -q')).trim().split('\n');
  await it.traffic('14 timeout=10s', 8);
  await it.traffic('4 timeout=10s', 25);
  const after = await it.run('docker ps -q');
  it.readings['in the rush, tasks killed'] = before.filter((id) => !after.includes(id)).length;
  await it.readAnswered('25 s after the rush');
}

/**
 * Updates of three Flask replicas, without and with a health check and start-first. Real mode sends at most 20
 * requests per second, so a single update would lose too few to compare.
 */
async function flaskUpdates(it: Experiment): Promise<void> {
  await it.run(`mkdir web && cd web && ${FLASK_FILES}\ndocker build -q -t web .`);
  const service = '--name web --replicas 3 -p 8088:80 --stop-grace-period 1s';
  const careful =
    "--health-cmd 'wget -qO- 127.0.0.1' --health-interval 1s --update-order start-first";
  for (const [what, flags] of Object.entries({ careless: '', careful })) {
    await it.run(`docker service create -q ${service} ${flags} web`);
    await it.traffic('20', SETTLE_SECONDS);
    await it.readLost(`before the ${what} updates`, 1, 'true');
    await it.readLost(`four ${what} updates`, 4, 'docker service update -q --force web');
    await it.run('docker service rm web');
    await it.wait(SETTLE_SECONDS);
  }
}

const SCENARIOS: Readonly<Record<string, (it: Experiment) => Promise<void>>> = {
  async shares(it) {
    await it.readShare('2 workers against 8', ['', 2], ['', 8]);
    await it.readShare('weight 1024 against 256', ['', 1], ['--cpu-shares 256', 1]);
    await it.readShare('weight 512 with 4 workers against 1024', ['--cpu-shares 512', 4], ['', 1]);
    await it.readShare('0.1 CPUs against 0.3', ['--cpus 0.1', 2], ['--cpus 0.3', 1]);
  },
  async capacity(it) {
    await it.run(`${SHOP} lab/shop`);
    await it.traffic('6 timeout=30s', SETTLE_SECONDS);
    await it.readRate('one task with 0.25 CPUs');
    await it.run('docker service scale shop=3');
    await it.traffic('17 timeout=30s', SETTLE_SECONDS);
    await it.readRate('three tasks with 0.25 CPUs');
  },
  async replicas(it) {
    await it.run(`${SHOP} lab/shop`);
    await it.traffic('4', SETTLE_SECONDS);
    await it.readAnswered('one task at 4 per second');
    await it.traffic('8', 10);
    await it.readAnswered('one task at 8 per second');
    await it.run('docker service scale shop=3');
    await it.wait(12);
    await it.readAnswered('three tasks at 8 per second');
  },
  'retry-storm': (it) => rush(it, 3),
  'no-retries': (it) => rush(it, 0),
  'strict-health-check': (it) => busyTasks(it, '1s'),
  'patient-health-check': (it) => busyTasks(it, '10s'),
  'flask-updates': flaskUpdates,
};

export const LOAD_SCENARIOS = Object.keys(SCENARIOS);

export async function playLoad(name: string, engine: Engine): Promise<Readings> {
  const it = new Experiment(engine);
  await it.run('docker swarm init --advertise-addr eth0 && docker pull -q lab/shop');
  await SCENARIOS[name]!(it);
  return it.readings;
}
