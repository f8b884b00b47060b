/**
 * A program at a terminal of this host. Writing to it never waits for the program to read, which node-pty does
 * from 1.2 on: one paste into `sleep` would else stop the backend for everybody.
 */
import { spawn, type IPty } from '@lydell/node-pty';
import { HOST_ENVIRONMENT } from './command';

/** What node-pty's types leave out. */
interface WholePty extends IPty {
  on(event: 'error' | 'close', listener: () => void): void;
  /** What the program has not read yet; node-pty tries to write it again and again. */
  readonly _writeStream?: { readonly _writeQueue: unknown[] };
}

export function openPty(command: readonly string[], cols: number, rows: number): IPty {
  const size = { cols, rows, name: 'xterm-256color' };
  const options = { ...size, cwd: '/', env: HOST_ENVIRONMENT };
  const pty = spawn(command[0]!, command.slice(1), options) as WholePty;
  // Without a listener of ours it throws what it cannot explain.
  pty.on('error', () => undefined);
  // The kernel gives the descriptor to the next file or connection, which must not get the rest of a paste.
  pty.on('close', () => pty._writeStream?._writeQueue.splice(0));
  return pty;
}
