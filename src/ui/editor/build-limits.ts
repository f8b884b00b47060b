/** What a Dockerfile on a machine will not do in the simulator, asked before anybody builds it. */
import { jsonRequest, type BuildLimit } from '../../api';
import { decodeUtf8 } from '../../lib/base';
import { host } from '../state/cluster';

export const isDockerfile = (path: string): boolean =>
  /(^|\/)(Dockerfile(\.[\w-]+)?|[\w.-]+\.Dockerfile)$/.test(path);

/** None on a real machine, where everything does what it says. */
export async function readBuildLimits(node: string, path: string): Promise<readonly BuildLimit[]> {
  const address = `/xray/build-limits?path=${encodeURIComponent(path)}`;
  const { status, body } = await host().look(node, jsonRequest('GET', address));
  return status === 200 ? (JSON.parse(decodeUtf8(body)) as BuildLimit[]) : [];
}

export const limitText = ({ lines: [line], text, stops }: BuildLimit): string =>
  `Line ${line}: ${text}${stops ? '; a build fails here' : ''}.`;
