/** Engine API objects with only the fields that the model of a host reads. */
import type { ContainerSummary, ImageSummary, NetworkResource, NodeScreen } from '../api/index.ts';
import type { EngineFacts } from '../model/index.ts';
import { containerOf } from '../model/cluster/nodes.ts';
import { NO_DETAILS, contentsOf } from '../model/host/index.ts';

export const container = (name: string, more: object = {}) =>
  ({
    Id: `id-${name}`,
    Names: [`/${name}`],
    ImageID: 'nginx',
    Created: 1,
    Labels: {},
    Image: 'nginx',
    Command: 'nginx',
    State: 'running',
    Status: 'Up',
    Ports: [],
    Mounts: [],
    NetworkSettings: { Networks: {} },
    ...more,
  }) as unknown as ContainerSummary;

export const service = (name: string, needs: string, more: object = {}) =>
  container(`shop-${name}-1`, {
    Labels: {
      'com.docker.compose.project': 'shop',
      'com.docker.compose.service': name,
      'com.docker.compose.depends_on': needs,
    },
    ...more,
  });

export const image = (Id: string, more: Partial<ImageSummary> = {}) =>
  ({ Id, ParentId: '', RepoTags: [`${Id}:latest`], RepoDigests: [], ...more }) as ImageSummary;

export const network = (Name: string) =>
  ({ Id: Name, Name, Created: '2026-01-01' }) as NetworkResource;

export type Objects = Partial<Pick<NodeScreen, 'containers' | 'images' | 'networks'>>;

export const engine = ({
  containers = [],
  images = [image('nginx')],
  networks = [],
}: Objects): EngineFacts => ({
  containers: containers.map(containerOf),
  images,
  networks,
  info: {} as EngineFacts['info'],
});

export const model = (objects: Objects) => contentsOf(engine(objects), NO_DETAILS);
