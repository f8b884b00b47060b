/** The button that sends one request to a published port, and follows it. */
import { ChevronDown } from 'lucide-react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../i18n/index.ts';
import { isRunningNode, openPorts, type ClusterModel } from '../../../model/index.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { currentMode, host } from '../../state/cluster.ts';
import { currentModel, useIsLarge, useModel } from '../../state/cluster-store.ts';
import { followRequest, trafficPath } from '../../state/request-store.ts';
import { chaos } from '../../state/session.ts';

/** Under traffic, the request is one like the others. */
function portsOf({ nodes, requests }: ClusterModel): number[] {
  const open = [...new Set(nodes.filter(isRunningNode).flatMap(openPorts))].sort((a, b) => a - b);
  const { port = 0, rate = 0, targets } = requests?.report ?? {};
  return rate > 0 && !targets && open.includes(port) ? [port] : open;
}

function send(port: number): void {
  const { nodes, requests } = currentModel();
  const node = nodes.find((each) => isRunningNode(each) && openPorts(each).includes(port));
  if (!node) return;
  const path = (requests?.report.port === port && trafficPath()) || '/';
  followRequest();
  // untranslated: a chaos command
  void chaos(`traffic send ${node.name} ${port} GET ${path}`);
}

export function SendOne() {
  const ports = useModel(useShallow(portsOf));
  const isLarge = useIsLarge();
  if (ports.length === 0 || isLarge || currentMode() === 'real' || host().isOlder) return null;
  const label = t`Send one request`;
  if (ports.length === 1)
    return (
      <button type="button" className="send-one" onClick={() => send(ports[0]!)}>
        {label}
      </button>
    );
  const items = ports.map((port) => ({ label: t`Port ${port}`, run: () => send(port) }));
  return (
    <MenuButton className="send-one" label={label} items={items}>
      {label} <ChevronDown size={12} aria-hidden />
    </MenuButton>
  );
}
