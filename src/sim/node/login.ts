/** Login helpers: the environment of a login, and the exit code of its program. */
import { wordTable } from '../../lib/base/index.ts';
import { signalNumber, type ExitStatus } from '../../linux/kernel/index.ts';

export const LOGIN_ENVIRONMENT: Readonly<Record<string, string>> = Object.freeze(
  wordTable({
    HOME: '/root',
    LANG: 'C.UTF-8',
    LOGNAME: 'root',
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    PWD: '/root',
    SHELL: '/bin/bash',
    TERM: 'xterm-256color',
    USER: 'root',
  }),
);

/**
 * Converts an exit status to the value that a shell shows in `$?`: the exit code, or 128 plus the signal
 * number.
 */
export const signalExit = ({ exitCode, termSignal }: ExitStatus): number =>
  exitCode ?? (termSignal === undefined ? 128 : 128 + signalNumber(termSignal));
