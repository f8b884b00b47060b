/** LANs in network namespaces on this host, with no outside access. */
import { spawn } from 'node:child_process';
import type { Socket } from 'node:dgram';
import { readlinkSync } from 'node:fs';
import type { Server } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { DETACHED } from './command.ts';
import type { ControlGroups } from './control-groups.ts';
import { Lan, type Reach } from './lan.ts';

const TRIES = 500;
/** A script that listens on a port in its network namespace and passes the socket to its parent process. */
const OPEN_PORT =
  "const socket = require('node:net').createServer(); process.on('disconnect', () => process.exit()); " +
  "socket.listen(Number(process.argv[1]), process.argv[2], () => process.send('', socket, () => socket.close()));";
const OPEN_UDP_PORT =
  "const socket = require('node:dgram').createSocket('udp4'); process.on('disconnect', () => process.exit()); " +
  "socket.bind(Number(process.argv[1]), () => process.send('', socket, () => socket.close()));";

/** Provides access to a LAN on this host. All of the LAN's helper processes run in the cgroup `group`. */
export function reachIn(groups: ControlGroups, group: string): Reach {
  const command = (program: readonly string[]) => groups.within(group, program);
  return {
    command,
    nodePath: process.execPath,
    listen: (pid, port, address) => openPort<Server>(command, OPEN_PORT, pid, port, address),
    receive: (pid, port) => openPort<Socket>(command, OPEN_UDP_PORT, pid, port),
  };
}

export async function createLan(groups: ControlGroups, group: string): Promise<Lan> {
  groups.make(group);
  const command = groups.within(group, ['unshare', '--net', 'sleep', 'infinity']);
  const holder = spawn(command[0]!, command.slice(1), {
    stdio: 'ignore',
    ...DETACHED,
  });
  const host = readlinkSync('/proc/self/ns/net');
  for (let tries = 0; readlinkSync(`/proc/${holder.pid!}/ns/net`) === host; tries++) {
    if (tries === TRIES || holder.exitCode !== null) throw new Error('no network namespace');
    await setTimeout(2);
  }
  const lan = new Lan(holder.pid!, reachIn(groups, group));
  await lan.build();
  return lan;
}

function openPort<Listener>(
  command: Reach['command'],
  program: string,
  pid: number,
  port: number,
  address = '',
): Promise<Listener> {
  const enter = ['nsenter', '-t', String(pid), '-n', process.execPath, '-e', program];
  const words = command([...enter, String(port), address]);
  const opener = spawn(words[0]!, words.slice(1), {
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    ...DETACHED,
  });
  return new Promise((resolve, reject) => {
    opener.once('message', (_, listener) => {
      opener.disconnect();
      resolve(listener as Listener);
    });
    opener.once('error', reject);
    opener.once('exit', () =>
      reject(new Error(`could not open port ${port} on the cluster's network`)),
    );
  });
}
