/** How somebody is let in: the environment of a login, and what the end of their program comes to. */
import { wordTable } from '../../lib/base';
import { signalNumber, type ExitStatus } from '../../linux/kernel';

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

/** `$?` for whoever waited. */
export const signalExit = ({ exitCode, termSignal }: ExitStatus): number =>
  exitCode ?? (termSignal === undefined ? 128 : 128 + signalNumber(termSignal));
