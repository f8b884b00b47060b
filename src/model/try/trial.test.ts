import { expect, it } from 'vitest';
import { parseRun } from '../../host/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { sample } from '../../testing/sample.ts';
import { exampleStack, inlinePool, planOf } from '../../testing/stack-trials.ts';
import { adviceLines, findingLabel, findingLines, groupsOf, StackTrial, todoOf } from './index.ts';
import { idOf } from './failures.ts';
import type { Pool } from './report.ts';

const web = (...settings: string[]) =>
  ['services:\n  web:', 'image: example/web:1', 'ports: ["80:3000"]', ...settings].join('\n    ');

async function play(text: string, ids: RegExp, { managers = 1, size = 1 } = {}) {
  const trial = new StackTrial(planOf(text, { managers }), inlinePool(size));
  const report = await trial.play({}, (failure) => ids.test(idOf(failure)));
  const first = report.findings[0]!;
  return { trial, report, first, advise: () => trial.advise(report, first) };
}

const CASES: Record<string, () => Promise<void>> = {
  async 'advises start-first only together with a health check'() {
    const { fix, rejected } = await (await play(web(), /update:/)).advise();
    expect(rejected).toContainEqual([{ kind: 'start-first', service: 'web' }]);
    expect(fix!.changes.map(({ kind }) => kind)).toEqual(['start-first', 'health-check']);
    expect(fix!.after.verdict).toBe('unaffected');
  },

  async 'names the assumption behind a verdict, unless the user has settled it'() {
    const order = 'deploy: {replicas: 3}';
    const open = await play(web(order), /update:/);
    expect(open.first).toMatchObject({ verdict: 'outage', dependsOn: { start: 'slow' } });
    const known = await play(web(order, 'x-drydock: {start: 0s, sigterm: graceful}'), /update:/);
    expect(known.first.verdict).toBe('unaffected');
  },

  async 'finds a clean exit that on-failure never restarts'() {
    const deploy =
      'deploy: {restart_policy: {condition: on-failure}, placement: {constraints: [node.role == manager]}}';
    const { first } = await play(web(deploy), /rebooted:node1/);
    expect(first).toMatchObject({
      verdict: 'never-comes-back',
      cause: { kind: 'clean-exit', condition: 'on-failure' },
    });
    expect(first.dependsOn).toEqual({ sigterm: 'graceful' });
  },

  async 'shows a killed database in its callers, and never advises a second one'() {
    const pinned = exampleStack('unpinned-database').replace(
      'deploy:\n      update_config',
      'deploy:\n      placement: {constraints: [node.hostname == node2]}\n      update_config',
    );
    const { first, advise } = await play(pinned, /killed:db/);
    expect(first.alsoAffected).toEqual([{ service: 'api', verdict: 'outage' }]);
    expect(adviceLines(await advise()).join()).toContain('no small change');
  },

  async 'calls the caller of a partly hung service partly down, and lists what is down first'() {
    const deploy = 'deploy: {replicas: 3, placement: {constraints: [node.role == worker]}}';
    const stack = [
      web(deploy, 'environment: [API_URL=http://api:3000]'),
      `api: {image: example/api:1, ports: ["81:3000"], ${deploy}}`,
      'wiki: {image: example/wiki:1, ports: ["82:3000"]}',
    ];
    const { findings } = (await play(stack.join('\n  '), /hung:(api|wiki)/)).report;
    expect(findings.map(findingLabel)).toEqual([
      'Down until someone acts',
      'Partly down until someone acts',
    ]);
    expect(findingLines(findings[1]!)).toContain(
      'Also affected: web (Partly down until someone acts).',
    );
  },

  async 'sees that a killed worker without a port comes back'() {
    const { first } = await play(
      `${web()}\n  worker:\n    image: shop/worker:1\n`,
      /killed:worker/,
    );
    expect(first).toMatchObject({ verdict: 'outage', cause: { kind: 'only-replica' } });
  },

  async 'shows a database that was removed'() {
    const text = exampleStack('unpinned-database').replace(
      'deploy:\n      update_config',
      'deploy:\n      replicas: 0\n      update_config',
    );
    const { findings } = (await play(text, /killed/)).report;
    expect(findings).toMatchObject([{ id: 'deploy:api' }, { cause: { kind: 'no-worse' } }]);
  },

  async 'finds a database without a volume, though nothing calls it'() {
    const db = '\n  db:\n    image: postgres:17\n    environment: [POSTGRES_PASSWORD=x]\n';
    const { first, advise } = await play(web() + db, /killed:db/);
    expect(first).toMatchObject({ verdict: 'data-left-behind', cause: { kind: 'no-volume' } });
    expect((await advise()).fix!.after.verdict).toBe('outage');
  },

  async 'gives the same report on any number of clusters, and a run that replays'() {
    const { trial, report, first } = await play(web(), /killed|hung/);
    expect((await play(web(), /killed|hung/, { size: 2 })).report).toEqual(report);
    const { run, failedAt, at } = await trial.replay(first);
    const failedBy = (until: number) =>
      InlineCluster.replay({ ...parseRun(run)!, until }, {}).requests()!.failed;
    expect(failedBy(failedAt)).toEqual({});
    expect(failedBy(at)).toHaveProperty('timeout');
  },

  async 'sees a hang through a database shell that sends no query'() {
    const check = '{test: echo 1 | mongosh --quiet, interval: 5s, timeout: 2s}';
    const db = `{image: "mongo:7.0", command: --replSet rs0, healthcheck: ${check}}`;
    const { first } = await play(`services:\n  db: ${db}`, /hung/);
    expect(first.runs[0]!.effects[0]!.availability).toBe('outage');
  },

  async "doesn't call the loss of the only manager harmless"() {
    const { first } = await play(
      web('deploy: {placement: {constraints: [node.role == worker]}}'),
      /leader-lost/,
    );
    expect(findingLabel(first)).toBe('Running without a quorum');
  },

  async 'names every service that loses data with a node'() {
    const app = web('volumes: [uploads:/uploads]', 'deploy: {replicas: 3}');
    const { report } = await play(
      `${app}\n  db: {image: "mongo:7.0"}\nvolumes: {uploads: {}}`,
      /drained/,
    );
    const losses = groupsOf(report).filter(([{ verdict }]) => verdict === 'data-left-behind');
    expect(losses.map(([{ service }]) => service).sort()).toEqual(['db', 'web']);
  },

  async "says so when the image can't run the advised health check"() {
    const { advise } = await play(
      'services:\n  web: {image: "nginx:1.12", ports: ["80:80"]}',
      /hung/,
    );
    expect(adviceLines(await advise())[0]).toContain('never passed');
  },

  async 'stops early with what it knows'() {
    const stopper = new AbortController();
    const report = await new StackTrial(planOf(web()), inlinePool()).play({
      signal: stopper.signal,
      onProgress: ({ findings }) => findings.length > 0 && stopper.abort(),
    });
    expect(report).toMatchObject({ isComplete: false, findings: [{ id: 'killed:web' }] });
  },

  async 'offers no change and no patch that Docker refuses'() {
    const { report, first, advise } = await play(web(), /update:/);
    const accepted = await advise();
    const open: Pool['open'] = async (scenario) => {
      const sandbox = await inlinePool().open(scenario);
      const spoiled = (text: string) => text.replace('start-first', 'first');
      return {
        step: ({ files = [], ...step }) =>
          sandbox.step({
            ...step,
            files: files.map((file) =>
              'text' in file ? { ...file, text: spoiled(file.text) } : file,
            ),
          }),
        close: () => sandbox.close(),
      };
    };
    const strict = new StackTrial(report.plan, { size: 1, open });
    const { fix, rejected } = await strict.advise(report, first);
    expect(rejected).toContainEqual(accepted.fix!.changes);
    expect(fix?.changes ?? []).not.toContainEqual({ kind: 'start-first', service: 'web' });
    expect(await strict.patch(report, [accepted])).toBeUndefined();
  },
};

it.each(sample(Object.entries(CASES), 16))('%s', (_name, check) => check(), 120_000);

it('names a tag that the registry lacks before anything else', { tags: ['slow'] }, async () => {
  const images = ['mysql:5.2.77', 'redis:7-alpine', 'node:22-alpnie', 'kong:3', 'drupal:10.3'];
  const services = Object.fromEntries(
    images.map((image, i) => [`s${i}`, { image, deploy: { replicas: 1 }, command: 'sleep 1d' }]),
  );
  const trial = new StackTrial(planOf(JSON.stringify({ services }), { nodes: 1 }), inlinePool());
  const report = await trial.play({}, () => false);
  expect(report.missingTags).toMatchObject([{ image: images[0] }, { image: images[2] }]);
  expect(todoOf(report)[0]).toBe('Check the image tag of s0 and s2');
});
