/** The room of a container that the last command both created and removed. */
import { isGeneratedName } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { BUILT_IN_NETWORKS, isOneOff } from '../../../model/host/index.ts';
import type { Scene } from './layout.ts';

type Parts = Pick<Scene, 'model' | 'requests'>;

/**
 * It keeps a card only if it failed, or has a setting, a mount or a request. Otherwise, the header tells of it.
 */
export function withOneOffPlaced({ model, requests }: Parts): Parts {
  const found = model.containers.find(isOneOff);
  if (!found) return { model, requests };
  const { key, name, tone, settings } = found;
  const own = { ...found, label: isGeneratedName(name) ? t`one-off` : name };
  const others = model.containers.filter((each) => each !== found);
  const isTelling =
    tone === 'broken' ||
    settings?.length ||
    requests.some(({ from }) => from === key) ||
    model.mounts.some(({ members }) => members.includes(key));
  if (isTelling)
    return {
      model: { ...model, containers: [...others, own] },
      requests: requests.map((each) => (each.from === key ? { ...each, source: own.label } : each)),
    };
  const networks = model.networks.filter(
    (network) =>
      !BUILT_IN_NETWORKS.includes(network.name) ||
      others.some((each) => each.networks.includes(network.name)),
  );
  return { model: { ...model, containers: others, networks, undrawn: own }, requests };
}
