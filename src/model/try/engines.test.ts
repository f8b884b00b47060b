/** The verdicts that depend on the Docker release. The other tests of trials run on the default one. */
import { expect, it } from 'vitest';
import { RELEASES, type Release } from '../../api/versions/index.ts';
import { inlinePool, planOf } from '../../testing/stack-trials.ts';
import { StackTrial } from './index.ts';

const stackOf = (services: object) =>
  JSON.stringify({ version: '3.8', services, volumes: { data: {} } });

const behindTraefik = (tag: string) => ({
  proxy: {
    image: `traefik:${tag}`,
    command: ['--providers.swarm', '--entrypoints.web.address=:80'],
    ports: ['80:80'],
    volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
  },
  web: {
    image: 'example/web:1',
    deploy: {
      labels: [
        'traefik.http.routers.web.rule=Host(`web.test`)',
        'traefik.http.services.web.loadbalancer.server.port=3000',
      ],
    },
  },
});
const running = (image: string) => ({ web: { image, ports: ['80:8080'] } });
const postgresAt = (path: string) => ({
  db: { image: 'postgres', environment: { POSTGRES_PASSWORD: 'x' }, volumes: [`data:${path}`] },
});

/** The services that don't work after the deploy, and the file's warnings. */
async function deployed(services: object, engine: Release) {
  const plan = planOf(stackOf(services), { nodes: 1, engine });
  const report = await new StackTrial(plan, inlinePool()).play({}, () => false);
  expect(report.error).toBeUndefined();
  return {
    broken: report.findings.map(({ service }) => service),
    warnings: plan.warnings.map(({ kind }) => kind),
  };
}

it('a deleted image fails on Docker 29, and only gets a warning on 28', async () => {
  const warnings = ['removed-image'];
  expect(await deployed(running('openjdk:17'), '29')).toEqual({ broken: ['web'], warnings });
  expect(await deployed(running('openjdk:17'), '28')).toEqual({ broken: [], warnings });
}, 60_000);

it.each([
  ['Traefik 3.5', '29', behindTraefik('v3.5'), ['web'], ['old-docker-api']],
  ['Traefik 3.5', '28', behindTraefik('v3.5'), [], ['old-docker-api']],
  ['its replacement', '29', behindTraefik('v3.7'), [], []],
  ['the old data path', '29', postgresAt('/var/lib/postgresql/data'), ['db'], ['postgres-18']],
  ['the new data path', '29', postgresAt('/var/lib/postgresql'), [], []],
  ['an image that was deleted later', '29', running('minio/mc'), [], ['removed-image']],
] as const)(
  'deploys %s on Docker %s',
  { tags: ['slow'], timeout: 60_000 },
  async (_name, engine, services, broken, warnings) => {
    expect(await deployed(services, engine)).toEqual({ broken, warnings });
  },
);

it.each(RELEASES)(
  'finds and fixes a single replica with limits on Docker %s',
  { tags: ['slow'], timeout: 120_000 },
  async (engine) => {
    const deploy = { resources: { limits: { memory: '64M', cpus: '0.5' } } };
    const web = { image: 'nginx:1.25-alpine', ports: ['80:80'], deploy };
    const trial = new StackTrial(planOf(stackOf({ web }), { engine }), inlinePool());
    const report = await trial.play({}, ({ kind }) => kind === 'killed');
    const first = report.findings[0]!;
    expect(first).toMatchObject({ verdict: 'outage', cause: { kind: 'only-replica' } });
    expect((await trial.advise(report, first)).fix!.changes).toMatchObject([{ kind: 'replicas' }]);
    expect((await trial.replay(first)).run).toMatch(new RegExp(`engineVersion\\W+${engine}`));
  },
);
