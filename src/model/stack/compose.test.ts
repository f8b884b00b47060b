import { expect, test } from 'vitest';
import { planOf, trickyStack } from '../../testing/stack-trials.ts';
import { composeText, readStack } from './index.ts';
import { parseStack } from './load.ts';

function conversionOf(text: string) {
  const reading = readStack({ main: 'compose.yaml', files: { 'compose.yaml': text } });
  if (reading.kind !== 'error') throw new Error(`Docker accepted ${text}`);
  return reading.conversion;
}

test('an ordinary Compose file gets an explanation, and a copy that Docker accepts', () => {
  const { changes, text } = conversionOf(trickyStack('compose'))!;
  expect(changes.map(composeText).join('\n')).toMatch(
    /doesn't build images[^]*depends_on can only be a list/,
  );
  expect(planOf(text!).services[0]).toMatchObject({
    image: 'registry.example.com/web:latest',
    needs: [{ service: 'db' }],
  });
});

test('the copy keeps the meaning of settings, including inherited ones', () => {
  const { text } = conversionOf(
    `version: '2.4'
x-base: &base {restart: 'on-failure:3', mem_limit: 64m}
services:
  web:
    <<: *base
    image: example/web
    cpus: 0.5
    scale: 2
    environment: {DEBUG: true}
    env_file: [{path: a.env, required: false}]
    ports: [{target: 80, published: '8080', name: web}]
    labels: [traefik.enable=false]
    depends_on: {migrate: {condition: service_completed_successfully}}
  migrate: {image: example/web, restart: 'no'}
  debug: {image: busybox, profiles: [debug]}
networks:
  default: {driver: bridge}
`,
  )!;
  expect(planOf(text!).services).toMatchObject([
    {
      spec: {
        Labels: { 'traefik.enable': 'false' },
        Mode: { Replicated: { Replicas: 2 } },
        EndpointSpec: { Ports: [{ PublishedPort: 8080 }] },
        TaskTemplate: {
          ContainerSpec: { Env: ['DEBUG=true'] },
          RestartPolicy: { Condition: 'on-failure', MaxAttempts: 3 },
          Resources: { Limits: { NanoCPUs: 5e8, MemoryBytes: 2 ** 26 } },
        },
      },
    },
    { role: 'job' },
  ]);
});

test('the copy keeps a subnet, unless it comes with settings that Swarm lacks', () => {
  const copyWith = (pool: string) =>
    conversionOf(`services:
  web: {image: nginx, ports: ['80:80'], mem_limit: 64m}
networks:
  default: {ipam: {config: [${pool}]}}
`)!.text!;
  const copy = copyWith('{subnet: 10.5.0.0/24}');
  expect(copy).toContain('10.5.0.0/24');
  expect(planOf(copy).services).toHaveLength(1);
  expect(copyWith('{subnet: 10.5.0.0/24, gateway: 10.5.0.1}')).not.toContain('ipam');
});

test('the copy keeps comments and line endings', () => {
  const text = trickyStack('compose').replace('web:', 'web: # The shop').replaceAll('\n', '\r\n');
  expect(conversionOf(text)!.text).toContain('web: # The shop\r\n');
});

test('a typo gets no conversion, and merged files only an explanation', () => {
  expect(
    conversionOf('version: "3.8"\nservices:\n  a: {image: a, restart: always, replica: 2}'),
  ).toBeUndefined();
  expect(conversionOf('services:\n  a: {extends: b}\n  b: {image: b}')).toMatchObject({
    changes: [{ kind: 'merge' }],
    text: undefined,
  });
});

test('moves the variables of an env file with "export" into the copy, without its secrets', () => {
  const files = {
    'compose.yaml': `services:
  web:
    image: nginx
    ports: ['80:80']
    env_file: app.env
    environment: [MODE=own]
`,
    'app.env': `export MODE=file
export PRICE='5 $'
export DB_PASSWORD=k3Jx9QwLp2Zr
export DSN=db/\${DB_PASSWORD}
OWNER=$USER
`,
  };
  const reading = readStack({ main: 'compose.yaml', files });
  expect(reading).toMatchObject({
    error: { file: './app.env', message: expect.stringContaining('whitespaces') },
    conversion: { changes: [{ kind: 'env-file', names: ['web'] }] },
  });
  const text = (reading.kind === 'error' && reading.conversion?.text) || '';
  expect(parseStack(text)['services']).toEqual({
    web: {
      image: 'nginx',
      ports: ['80:80'],
      environment: { MODE: 'own', PRICE: '5 $$', DB_PASSWORD: null, DSN: null, OWNER: null },
    },
  });
  expect(readStack({ main: 'copy', files: { ...files, copy: text } }).kind).toBe('plan');
});
