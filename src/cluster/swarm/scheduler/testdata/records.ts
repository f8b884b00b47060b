/** Node and task records for the scheduler's unit tests. */
import type { NodeDescription, TaskSpec, TaskState } from '../../../../api/index.ts';
import type { StoredNode, StoredTask } from '../../store/index.ts';

const META = { Version: { Index: 0 }, CreatedAt: '', UpdatedAt: '' };

export const GIB = 2 ** 30;

export interface NodeFields extends Partial<NodeDescription> {
  readonly Labels?: StoredNode['Spec']['Labels'];
  readonly Availability?: StoredNode['Spec']['Availability'];
  readonly State?: StoredNode['Status']['State'];
}

/** A ready x86 node with 2 CPUs and 4 GiB, whose hostname is its ID. */
export function nodeOf(ID: string, fields: NodeFields = {}): StoredNode {
  const { Labels = {}, Availability = 'active', State = 'ready', ...description } = fields;
  return {
    ...META,
    ID,
    Spec: { Labels, Role: 'worker', Availability },
    Description: {
      Hostname: ID,
      Platform: { Architecture: 'x86_64', OS: 'linux' },
      Resources: { NanoCPUs: 2e9, MemoryBytes: 4 * GIB },
      Engine: { EngineVersion: '28.0.0', Plugins: [] },
      ...description,
    },
    Status: { State, Addr: '192.168.0.11' },
    Role: 'worker',
    Certificate: { Status: 'issued', Role: 'worker' },
  };
}

export interface TaskFields extends Partial<Omit<StoredTask, 'Spec'>> {
  readonly Spec?: Partial<TaskSpec>;
  readonly State?: TaskState;
}

/** A pending task of version 1 of the service "web". */
export function taskOf(ID: string, fields: TaskFields = {}): StoredTask {
  const { Spec, State = 'pending', ...rest } = fields;
  return {
    ...META,
    ID,
    Labels: {},
    ServiceID: 'web',
    ServiceAnnotations: { Name: 'web', Labels: {} },
    SpecVersion: { Index: 1 },
    Spec: { ForceUpdate: 0, ...Spec },
    Status: { State, Timestamp: '', Message: 'pending task scheduling', PortStatus: {} },
    DesiredState: 'running',
    ...rest,
  };
}

type Resources = StoredNode['Description']['Resources'];

export const reserving = (Reservations: Resources): TaskFields => ({
  Spec: { Resources: { Reservations } },
});

export const placed = (Placement: NonNullable<TaskSpec['Placement']>): TaskFields => ({
  Spec: { Placement },
});

export const gpus = (Value: number): Resources => ({
  GenericResources: [{ DiscreteResourceSpec: { Kind: 'gpu', Value } }],
});

export const publishing = (
  PublishedPort: number,
  PublishMode: 'host' | 'ingress' = 'host',
  Protocol: 'tcp' | 'udp' = 'tcp',
): TaskFields => ({
  Endpoint: { Spec: {}, Ports: [{ Protocol, TargetPort: 80, PublishedPort, PublishMode }] },
});
