/** Entry point for the simulated command-line tools of nodes and containers. */
export * from './programs.ts';
export { relay } from './net/relay.ts';
export {
  frame,
  FrameReader,
  requestOf,
  SSH_PORT,
  type Frame,
  type Kind,
  type SshRequest,
} from './net/ssh/frames.ts';
export {
  accountOf,
  isAdmitted,
  methodsOf,
  SSHD_CONFIG,
  TRIES_MAX,
  type Account,
} from './net/ssh/admission.ts';
export { APT_OF_IMAGES } from './system/docker-packages.ts';
export { commandsOfScript } from '../shell/syntax/script-commands.ts';
export { ABSENT as ABSENT_TOOLS } from './host-programs.ts';
export { shellProgram } from '../shell/index.ts';
