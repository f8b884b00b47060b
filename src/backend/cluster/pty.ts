/**
 * A program on a pseudoterminal on this host. It needs node-pty 1.2 or later, whose writes don't block. With
 * blocking writes, pasting into a program that doesn't read its input, such as `sleep`, would stall the
 * backend for everyone.
 */
import { spawn, type IPty } from '@lydell/node-pty';
import { HOST_ENVIRONMENT } from './command.ts';

/** Properties and methods that node-pty's type declarations omit. */
interface WholePty extends IPty {
  on(event: 'error' | 'close', listener: () => void): void;
  /** Input that the program hasn't read yet. node-pty keeps retrying the write. */
  readonly _writeStream?: { readonly _writeQueue: unknown[] };
}

export function openPty(command: readonly string[], cols: number, rows: number): IPty {
  const size = { cols, rows, name: 'xterm-256color' };
  const options = { ...size, cwd: '/', env: HOST_ENVIRONMENT };
  const pty = spawn(command[0]!, command.slice(1), options) as WholePty;
  // Without an error listener, node-pty throws when the terminal reports an unexpected error.
  pty.on('error', () => undefined);
  // Drop unwritten input on close. The kernel reuses the descriptor for the next file or connection, which
  // must not receive the rest of a paste.
  pty.on('close', () => pty._writeStream?._writeQueue.splice(0));
  return pty;
}
