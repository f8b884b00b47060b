import { expect, it } from 'vitest';
import type { ContainerSummary, NodeScreen } from '../../../api/index.ts';
import { containerLabel, resolveWorkload } from './workloads.ts';

const TASK_ID = 'x'.repeat(25);
const STACK = 'com.docker.stack.namespace';

const container = (name: string, Labels = {}, State = 'running', Id = '0'.repeat(64)) =>
  ({ Id, Names: [`/${name}`], Labels, State }) as ContainerSummary;
const task = (service: string, slot: number, stack?: string) => {
  const name = `${service}.${slot}.${TASK_ID}`;
  return container(name, {
    'com.docker.swarm.service.name': service,
    'com.docker.swarm.task.name': name,
    ...(stack && { [STACK]: stack }),
  });
};
const composed = (service: string, number: number) =>
  container(`blog-${service}-${number}`, {
    'com.docker.compose.project': 'blog',
    'com.docker.compose.service': service,
  });

const CONTAINERS = {
  node1: [
    task('web', 1),
    task('shop_api', 1, 'shop'),
    task('shop_queue', 1, 'shop'),
    task('shop_idle', 1, 'shop'),
    task('cache', 1),
    container('twin'),
    container('old', {}, 'exited'),
    container('odd', {}, 'running', `db5${'1'.repeat(61)}`),
  ],
  node2: [
    task('web', 2),
    task('shop_web', 1, 'shop'),
    task('mail_queue', 1, 'mail'),
    container('twin'),
    container('cache'),
    composed('php', 1),
    composed('php', 2),
  ],
};
const services = ['idle', 'shop_db'].map((Name) => ({
  Spec: { Name, Labels: { [STACK]: 'shop' }, Mode: { Replicated: { Replicas: 0 } } },
}));
const cluster = {
  screens: () =>
    Object.entries(CONTAINERS).map(([name, containers]) => ({
      name,
      containers,
      cluster: { services } as unknown as NodeScreen['cluster'],
    })),
};

function resolve(line: string): string[] {
  const [name, nodes] = line.split(' on ');
  const meanings = resolveWorkload(name!, cluster, nodes?.split(','));
  return meanings.flatMap(({ containers }) => containers.map(containerLabel));
}

it.each([
  ['web', ['web.1 on node1', 'web.2 on node2']],
  ['web on node2', ['web.2 on node2']],
  ['web.2', ['web.2 on node2']],
  [`web.1.${TASK_ID}`, ['web.1 on node1']],
  ['api', ['shop_api.1 on node1']],
  ['api.1', ['shop_api.1 on node1']],
  ['queue on node2', ['mail_queue.1 on node2']],
  ['cache', ['cache on node2']],
  ['cache on node1', ['cache.1 on node1']],
  ['twin on node1,node2', ['twin on node1', 'twin on node2']],
  ['php', ['blog-php-1 on node2', 'blog-php-2 on node2']],
  ['blog_php', ['blog-php-1 on node2', 'blog-php-2 on node2']],
  ['php-2', ['blog-php-2 on node2']],
  ['db5', ['odd on node1']],
])('"%s" means %j', (line, hit) => expect(resolve(line)).toEqual(hit));

it.each([
  ['queue', '"queue" is ambiguous; it can mean shop_queue or mail_queue'],
  ['twin', '"twin" is ambiguous; it can mean twin on node1 or twin on node2'],
  ['web.2 on node1', 'web.2 is not running on node1; it runs on node2'],
  ['old', 'old is not running'],
  ['db', 'db is not running'],
  ['idle', 'idle is not running'],
  ['WEB', 'no such container, task or service: WEB; did you mean "web"?'],
  ['nosuch', 'no such container, task or service: nosuch (running: web, shop_api,'],
])('"%s" fails: %s', (line, message) => expect(() => resolve(line)).toThrow(message));
