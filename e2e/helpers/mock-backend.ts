/**
 * A mock backend for the page in real mode. It runs nothing: its shells only record their input and report
 * exit code 0.
 */
import type { Page, WebSocketRoute } from '@playwright/test';
import { fromJson, toJson } from '../../src/lib/base/index.ts';
import type { FromCluster, RawUpdate, ToCluster } from '../../src/host/protocol/messages.ts';
import type { FromBackend, ToBackend } from '../../src/host/connections/socket-connection.ts';

function updateOf(count: number): RawUpdate {
  const nodes = Array.from({ length: count }, (_, i) => ({
    name: `node${i + 1}`,
    address: `192.168.0.${11 + i}`,
    ...({ power: 'on', frozen: false, faults: [] } as const),
  }));
  return {
    clock: { now: 0, speed: 1, paused: false },
    nodes,
    links: [],
    patches: [],
    flights: [],
    xray: [],
    inputs: [],
    knownUntil: undefined,
    traffic: {} as RawUpdate['traffic'],
  };
}

/** Returns a log of everything that reaches the nodes: `node1$ LINE` for commands, and calls by name. */
export async function mockBackend(
  page: Page,
  machines: number,
  connected?: (socket: WebSocketRoute) => void,
): Promise<string[]> {
  const heard: string[] = [];
  await page.route(
    ({ pathname }) => pathname === '/',
    async (route) => {
      const response = await route.fetch();
      const body = (await response.text()).replace('<html', '<html data-backend="rooms"');
      await route.fulfill({ response, body });
    },
  );
  await page.routeWebSocket(/\/cluster/, (socket) => {
    connected?.(socket);
    const send = (message: FromBackend) => socket.send(toJson(message));
    socket.onMessage((text) => {
      const message = fromJson(String(text)) as ToBackend;
      if ('batch' in message)
        return send({ batch: message.batch.flatMap((one) => shell(one, heard)) });
      const { call, name } = message;
      send({ answer: call });
      if (name === 'start') send({ batch: [{ kind: 'update', update: updateOf(machines) }] });
      else if (name === 'writeFile' || name === 'chaos') heard.push(name);
    });
  });
  return heard;
}

function shell(message: ToCluster, heard: string[]): FromCluster[] {
  if (message.kind !== 'terminal-open' && message.kind !== 'terminal-data') return [];
  const { node, terminal } = message;
  const prompt = `[${node}] ~ # `;
  if (message.kind === 'terminal-open') return [{ kind: 'terminal', terminal, data: prompt }];
  const line = message.data.trim();
  if (line !== 'unset HISTFILE; stty -echo') heard.push(`${node}$ ${line}`);
  // The lab guide runs scripts in its own shell, and expects markers in the output where each script starts
  // and ends.
  const mark = /^echo (drydock-\d+)/.exec(line)?.[1];
  const shown = mark === undefined ? line : `${mark}-begins\r\n${mark}-ended 0`;
  return [{ kind: 'terminal', terminal, data: `${shown}\r\n${prompt}` }];
}
