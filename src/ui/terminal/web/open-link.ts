/** Links in a terminal or a lesson. A URL is resolved from the point of view of the terminal's node. */
import { createStore } from 'zustand';
import { currentMode, host } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { aboutCluster } from '../../state/mode.ts';
import { openWeb, showCard, usePage } from '../../state/page-store.ts';

export const LOOPBACK = /^(localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[::1?\])$/;

/** The latest link that was opened in the built-in browser, and the node that `localhost` means there. */
export const openedLink = createStore(() => ({ address: '', node: '' }));

/** Opens a loopback URL on the active terminal's node. */
export function openLocalLink(address: string): void {
  const url = new URL(address);
  // The built-in browser keeps the host name, which a proxy may route by.
  if (currentMode() !== 'simulated') url.hostname = 'localhost';
  openLink(usePage.getState().terminal, url.href);
}

function browse(node: string, { href: address }: URL): void {
  openedLink.setState({ address, node });
  openWeb(address);
  showCard('canvas');
}

/** Opens a port as a developer would: as `localhost`, unless the node is one of several in a swarm. */
export function openPort(node: string, port: number): void {
  const members = currentModel().nodes.filter(({ swarm }) => swarm !== undefined);
  const isNamed = members.length > 1 && members.some(({ name }) => name === node);
  browse(node, new URL(`http://${isNamed ? node : 'localhost'}:${port}/`));
}

export function openLink(node: string, address: string): void {
  if (!/^https?:\/\//i.test(address) || !URL.canParse(address)) return;
  const url = new URL(address);
  if (currentMode() === 'simulated') {
    // Servers print the address that they listen on, which browsers refuse.
    if (/^(0\.0\.0\.0|\[::\])$/.test(url.hostname)) url.hostname = 'localhost';
    return browse(node, url);
  }
  const { nodes } = currentModel();
  const named = (name: string) => name === url.hostname;
  const target = LOOPBACK.test(url.hostname)
    ? node
    : nodes.find(({ name, address: own }) => named(name) || named(own))?.name;
  const port = url.port || (url.protocol === 'https:' ? '443' : '80');
  const isOurs = target !== undefined && host().can.own;
  // `localhost` means the node, not the user's computer.
  const own = nodes.find(({ name }) => name === target)?.address;
  if (own !== undefined) url.hostname = own;
  const href = isOurs ? aboutCluster(`/port/${target}/${port}/`) : url.href;
  open(href, '_blank', 'noopener,noreferrer');
}
