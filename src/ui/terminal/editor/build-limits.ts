/** Asks a node which parts of a Dockerfile the simulator doesn't support, without building it. */
import { t, translated } from '../../../i18n/index.ts';
import { jsonRequest, type BuildLimit } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { host } from '../../state/cluster.ts';

/** Empty in real mode. */
export async function readBuildLimits(node: string, path: string): Promise<readonly BuildLimit[]> {
  const address = `/xray/build-limits?path=${encodeURIComponent(path)}`;
  const { status, body } = await host().look(node, jsonRequest('GET', address));
  return status === 200 ? (JSON.parse(decodeUtf8(body)) as BuildLimit[]) : [];
}

export const limitText = ({ lines: [line], text, stops }: BuildLimit): string =>
  stops
    ? t`Line ${line}: ${translated(text)}; the build will fail here.`
    : t`Line ${line}: ${translated(text)}.`;
