import { expect, test } from 'vitest';
import type { StoredTask } from './store/index.ts';
import { expandContainer, expandPayload } from './template.ts';

const NODE = { hostname: 'node1', architecture: 'x86_64', os: 'linux' };

function task(ContainerSpec: object): StoredTask {
  return {
    ID: 't1',
    Version: { Index: 1 },
    CreatedAt: '',
    UpdatedAt: '',
    Labels: {},
    ServiceID: 's1',
    ServiceAnnotations: { Name: 'web', Labels: { tier: 'front' } },
    NodeID: 'n1',
    Slot: 2,
    Spec: { ContainerSpec, ForceUpdate: 0 },
    Status: { Timestamp: '', State: 'new', Message: '', PortStatus: {} },
    DesiredState: 'running',
  };
}

test('names, environment and mounts are templates', () => {
  const spec = expandContainer(
    task({
      Hostname: '{{.Service.Name}}-{{.Task.Slot}}',
      Env: ['{{x}}=1', 'L={{index .Service.Labels "tier"}}', 'N={{.Node.Platform.OS}}'],
      Mounts: [{ Type: 'volume', Source: 'v-{{.Task.Name}}', Target: '/v' }],
    }),
    NODE,
  );
  expect(spec.Hostname).toBe('web-2');
  // Templates are expanded only in the values of environment variables, not in their names.
  expect(spec.Env).toEqual(['{{x}}=1', 'L=front', 'N=linux']);
  expect(spec.Mounts![0]!.Source).toBe('v-web.2.t1');
  expect(() => expandContainer(task({ Hostname: '{{.Nosuch}}' }), NODE)).toThrow(
    'expanding hostname failed: template: expansion:1:2: executing "expansion" at <.Nosuch>: ' +
      "can't evaluate field Nosuch in type *template.Context",
  );
});

test('configs with a template driver see the environment and each other, not the node', () => {
  const none = () => undefined;
  const text = '{{env "A"}} {{config "other"}} [{{.Node.Hostname}}]';
  const files = { secret: none, config: (name: string) => `<${name}>` };
  expect(expandPayload(text, task({ Env: ['A=5'] }), files)).toBe('5 <other> []');
  const missing = () => expandPayload('{{secret "x"}}', task({}), files);
  expect(missing).toThrow('error calling secret: secret target x not found');
});
