/**
 * The connection from an sshfs mount to its server: a dedicated `ssh -s HOST sftp` process, as sshfs(1)
 * starts.
 */
import type { Labels, SftpAnswer, SftpRequest } from '../../../api/index.ts';
import { decodeUtf8, encodeUtf8, concatBytes } from '../../../lib/base/index.ts';
import type {
  DirEntry,
  Errno,
  FileStat,
  InputPipe,
  Kernel,
  OutputListener,
} from '../../../linux/kernel/index.ts';

export type Answer = SftpAnswer<FileStat, DirEntry, Errno>;

export interface Asker {
  settle(answer: Answer): void;
}

/**
 * Authentication options. The plugin's only keys are those in the directory named by its `sshkey.source`
 * setting.
 */
function proofOf(password: string | undefined, keyFolder: string): string[] {
  if (password !== undefined || keyFolder === '')
    return ['-o', `PreferredAuthentications=${password === undefined ? 'none' : 'password'}`];
  const keys = ['rsa', 'ecdsa', 'ed25519'].flatMap((type) => ['-i', `${keyFolder}/id_${type}`]);
  return ['-o', 'BatchMode=yes', ...keys];
}

export class SshfsLink implements OutputListener {
  private readonly input: InputPipe;
  /** Pending requests, in response order. */
  private readonly askers: Asker[] = [];
  private unfinished: Uint8Array[] = [];
  isBroken = false;

  constructor(kernel: Kernel, host: string, { port = '22', password }: Labels, keyFolder: string) {
    this.input = kernel.openInput();
    kernel.startProcess({
      program: 'ssh',
      argv: [
        'ssh',
        '-x',
        '-a',
        '-p',
        port,
        ...proofOf(password, keyFolder),
        '-s',
        '--',
        host,
        'sftp',
      ],
      env: password === undefined ? {} : { SSHPASS_PASSWORD: password },
      stdio: [this.input, kernel.openOutput(this, 'answers'), kernel.nullFile()],
      parentPid: 1,
    });
  }

  send(request: SftpRequest, asker: Asker): void {
    if (this.isBroken) return asker.settle({ errno: 'ENOTCONN' });
    this.askers.push(asker);
    this.input.feed(encodeUtf8(`${JSON.stringify(request)}\n`));
  }

  /** Closes ssh's input. Data that was already sent is still delivered. */
  end(): void {
    this.input.end();
  }

  onOutput(_tag: string, data: Uint8Array): void {
    let rest = data;
    for (let end = rest.indexOf(10); end >= 0; end = rest.indexOf(10)) {
      const line = decodeUtf8(concatBytes([...this.unfinished, rest.subarray(0, end)]));
      this.unfinished = [];
      rest = rest.subarray(end + 1);
      this.askers.shift()?.settle(answerIn(line));
    }
    if (rest.length > 0) this.unfinished.push(rest);
  }

  onOutputEnd(): void {
    this.isBroken = true;
    for (const asker of this.askers.splice(0)) asker.settle({ errno: 'ENOTCONN' });
  }
}

function answerIn(line: string): Answer {
  try {
    return { ...(JSON.parse(line) as Answer) };
  } catch {
    return { errno: 'EIO' };
  }
}
