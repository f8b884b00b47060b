import { expect, it } from 'vitest';
import type { ContainerStateRecord, ContainerSummary } from '../../../api/index.ts';
import { locationsOf, viewOf, withPresentStates } from '../../../model/host/index.ts';
import type { ContainerFacts } from '../../../model/index.ts';
import { statusText } from './status-words.ts';

const label = (name: string) => `com.docker.compose.${name}`;

function container(service: string, state: string, needs = ''): ContainerSummary {
  return {
    Id: service,
    Names: [`/shop-${service}-1`],
    Image: `${service}:1`,
    State: state,
    Status: '',
    Labels: {
      [label('project')]: 'shop',
      [label('project.working_dir')]: '/srv/shop',
      [label('service')]: service,
      [label('depends_on')]: needs,
    },
  } as unknown as ContainerSummary;
}

it('reads a project of a real engine from the labels of its containers', () => {
  const containers = [
    container('web', 'created', 'db:service_healthy:false'),
    container('db', 'running'),
  ];
  const [place] = locationsOf(containers);
  expect(place).toMatchObject({ name: 'shop', folder: '/srv/shop', containers: 2 });
  const db: ContainerStateRecord = {
    Id: 'db',
    State: { Status: 'running', ExitCode: 0, Health: { Status: 'starting', FailingStreak: 2 } },
    Config: { Healthcheck: {} },
  };
  const { services } = viewOf(place!, containers, [db], undefined);
  expect(services.map(({ name, status }) => statusText({ ...status, name }))).toEqual([
    'db is starting. 2 of 3 checks failed.',
    'web is waiting for db to be healthy. 2 of 3 checks failed.',
  ]);
});

it('follows a container that has become healthy since the project was read', () => {
  const containers = [container('web', 'running')];
  const Health = { Status: 'starting', FailingStreak: 0 };
  const records = [{ Id: 'web', State: { Status: 'running', ExitCode: 0, Health }, Config: {} }];
  const project = viewOf({ name: 'shop', folder: '' }, containers, records, undefined);
  const record = { ...containers[0]!, Status: 'Up 5 seconds (healthy)' };
  const kindWith = (health: string) =>
    withPresentStates(project, { containers, records }, [
      { id: 'web', state: 'running', health, record } as ContainerFacts,
    ]).services[0]!.status.kind;
  expect(['starting', 'healthy'].map(kindWith)).toEqual(['checking', 'healthy']);
});
