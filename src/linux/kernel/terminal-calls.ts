/** System calls on terminals: settings, size, the foreground group (`drivers/tty/tty_io.c`). */
import { Description } from './descriptors.ts';
import { DevPts } from './files/devpts.ts';
import { find } from './files/walk.ts';
import type { Kernel } from './kernel.ts';
import { walkerOf } from './lifecycle.ts';
import type { Process } from './process.ts';
import { SysError, type Syscall, type Termios } from './syscalls.ts';
import { MasterFile } from './terminal/master-file.ts';
import type { Terminal } from './terminal/terminal.ts';
import { waitOn } from './waiting.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

function terminalOf(process: Process, fd: number): Terminal {
  const { terminal } = process.descriptors.get(fd).file;
  if (!terminal) throw new SysError('ENOTTY');
  return terminal;
}

export function isatty(_kernel: Kernel, process: Process, call: Call<'isatty'>): boolean {
  return process.descriptors.get(call.fd).file.terminal !== undefined;
}

export function tcgetattr(_kernel: Kernel, process: Process, call: Call<'tcgetattr'>): Termios {
  return terminalOf(process, call.fd).settings;
}

export function tcsetattr(_kernel: Kernel, process: Process, call: Call<'tcsetattr'>): unknown {
  const terminal = terminalOf(process, call.fd);
  if (!terminal.mayUse(process, 'TTOU')) return waitOn(process, terminal.waitQueue);
  terminal.configure(Object.freeze({ ...call.settings }));
  return undefined;
}

export function setWinsize(_kernel: Kernel, process: Process, call: Call<'setWinsize'>): void {
  terminalOf(process, call.fd).resize(call.cols, call.rows);
}

export function winsize(_kernel: Kernel, process: Process, call: Call<'winsize'>): unknown {
  const { cols, rows } = terminalOf(process, call.fd);
  return { cols, rows };
}

/** Opens a pseudo-terminal in the devpts that the process sees. */
export function openpty(kernel: Kernel, process: Process, call: Call<'openpty'>): unknown {
  const { fs } = find(walkerOf(process), '/dev/pts').inode;
  const registry = fs instanceof DevPts ? fs.registry : kernel.terminals;
  const master = new MasterFile(kernel, registry, call.cols, call.rows);
  return [master, master.slave.openSlave()].map((file) =>
    process.descriptors.add(new Description(file, true, true)),
  );
}

export function resizepty(_kernel: Kernel, process: Process, call: Call<'resizepty'>): void {
  const { file } = process.descriptors.get(call.fd);
  if (!(file instanceof MasterFile)) throw new SysError('ENOTTY');
  file.slave.resize(call.cols, call.rows);
}

export function setctty(_kernel: Kernel, process: Process, call: Call<'setctty'>): void {
  terminalOf(process, call.fd).adopt(process.session, process.group);
}

export function tcsetpgrp(kernel: Kernel, process: Process, call: Call<'tcsetpgrp'>): unknown {
  const terminal = terminalOf(process, call.fd);
  if (terminal.session !== process.session) throw new SysError('ENOTTY');
  if (!terminal.mayUse(process, 'TTOU')) return waitOn(process, terminal.waitQueue);
  terminal.foreground = kernel.lifecycle.findGroup(process, call.pgid);
  // Wake the terminal's waiters: a process that blocked in the background may now be in the foreground.
  terminal.waitQueue.wakeAll();
  return undefined;
}
