/** Links in a terminal or a lesson. A URL is resolved from the point of view of the terminal's node. */
import { currentMode, host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { aboutCluster } from '../../state/mode.ts';
import { openWeb, showCard, usePage } from '../../state/page-store.ts';

export const LOOPBACK = /^(localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[::1?\])$/;

/**
 * Opens a loopback URL on the active terminal's node. The built-in browser keeps its host name, which
 * a proxy may route by.
 */
export function openLocalLink(address: string): void {
  if (currentMode() === 'simulated') return browse(address);
  const url = new URL(address);
  url.hostname = 'localhost';
  openLink(usePage.getState().terminal, url.href);
}

function browse(address: string): void {
  openWeb(address);
  showCard('canvas');
}

export function openLink(node: string, address: string): void {
  if (!/^https?:\/\//i.test(address) || !URL.canParse(address)) return;
  const url = new URL(address);
  const { nodes } = currentModel();
  const named = (name: string) => name === url.hostname;
  const target = LOOPBACK.test(url.hostname)
    ? node
    : nodes.find(({ name, address: own }) => named(name) || named(own))?.name;
  if (currentMode() === 'simulated') {
    if (target !== undefined) url.hostname = target;
    return browse(url.href);
  }
  const port = url.port || (url.protocol === 'https:' ? '443' : '80');
  const isOurs = target !== undefined && host().can.own;
  // `localhost` means the node, not the user's computer.
  const own = nodes.find(({ name }) => name === target)?.address;
  if (own !== undefined) url.hostname = own;
  const href = isOurs ? aboutCluster(`/port/${target}/${port}/`) : url.href;
  open(href, '_blank', 'noopener,noreferrer');
}
