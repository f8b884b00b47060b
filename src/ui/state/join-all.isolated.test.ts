import { expect, test, vi } from 'vitest';
import type { ApiRequest } from '../../api/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { modelOf } from '../../model/index.ts';
import { firstNodes } from '../../host/create.ts';
import { useCluster } from './cluster-store.ts';
import { joinAll } from './join-all.ts';

const { requestApi, showError } = vi.hoisted(() => ({
  requestApi: vi.fn<(node: string, request: ApiRequest) => unknown>(),
  showError: vi.fn<(text: string) => void>(),
}));
vi.mock('./cluster.ts', () => ({ host: () => ({ requestApi }) }));
vi.mock('./page-store.ts', () => ({ showError }));

/** Joins new nodes, and returns the requests that they got. */
async function requestsOf(count: number): Promise<ApiRequest[]> {
  const body = encodeUtf8(JSON.stringify({ JoinTokens: { Manager: 'm', Worker: 'w' } }));
  requestApi.mockReset().mockResolvedValue({ status: 200, body });
  useCluster.setState({ model: modelOf({ nodes: firstNodes(count), links: [], screens: {} }) });
  await joinAll();
  return requestApi.mock.calls.map(([, request]) => request);
}

test.each([
  [250, undefined],
  [251, 16],
  [1000, 16],
])('%i nodes join a swarm whose subnets have room for them', async (count, subnetSize) => {
  const [init, ...rest] = await requestsOf(count);
  expect(JSON.parse(decodeUtf8(init!.body)).SubnetSize).toBe(subnetSize);
  expect(rest.filter(({ path }) => path.endsWith('/join'))).toHaveLength(count - 1);
  expect(showError).toHaveBeenLastCalledWith('');
});

test('more nodes are refused, with a way to get the swarm', async () => {
  expect(await requestsOf(1001)).toEqual([]);
  expect(showError).toHaveBeenLastCalledWith(expect.stringContaining('&managers=3'));
});
