/** rsyslog's files for kernel messages, with Debian's and ufw's settings. Differs: there is no /var/log/syslog. */
import { encodeUtf8, NO_BYTES } from '../../lib/base/index.ts';
import { formatFixedTime } from '../../lib/go-compat/index.ts';
import { attempt, SysError, type Kernel, type KernelMessage } from '../../linux/kernel/index.ts';
import { writeHostFile } from './host-files.ts';

/** The size at which a file starts again, in place of logrotate. `ufw logging full` fills it within minutes. */
const FILE_BYTES_MAX = 2 ** 20;
const ADM_GID = 4;

export function writeKernelFiles(kernel: Kernel, { monotonicUs, text }: KernelMessage): void {
  const time = `${formatFixedTime(kernel.wallClock.now()).slice(0, 26)}+00:00`;
  const uptime = (monotonicUs / 1e6).toFixed(6).padStart(12);
  const line = encodeUtf8(
    `${time} ${kernel.namespaces.uts.hostname} kernel: [${uptime}] ${text}\n`,
  );
  // Like rsyslog, carry on if a file can't be written.
  attempt(() => append(kernel, '/var/log/kern.log', line));
  if (text.includes('[UFW ')) attempt(() => append(kernel, '/var/log/ufw.log', line));
}

function append(kernel: Kernel, path: string, line: Uint8Array): void {
  const isNew = attempt(() => kernel.find(path)) instanceof SysError;
  if (isNew) writeHostFile(kernel, path, NO_BYTES, 0o640);
  const { inode } = kernel.find(path);
  if (inode.type !== 'file') return;
  if (isNew) inode.fs.setAttributes(inode, { gid: ADM_GID });
  const file = inode.fs.openInode(inode, true);
  if (file.fs.stat(file).size > FILE_BYTES_MAX) file.fs.truncate(file, 0);
  file.fs.write(file, file.fs.stat(file).size, line);
}
