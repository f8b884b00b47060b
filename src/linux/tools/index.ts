/** Entry point for the simulated command-line tools of nodes and containers. */
export * from './programs';
export { relay } from './net/relay';
export {
  frame,
  FrameReader,
  requestOf,
  SSH_PORT,
  type Frame,
  type Kind,
  type SshRequest,
} from './net/ssh/frames';
export {
  accountOf,
  isAdmitted,
  methodsOf,
  SSHD_CONFIG,
  TRIES_MAX,
  type Account,
} from './net/ssh/admission';
export { APT_OF_IMAGES } from './system/docker-packages';
export { commandsOfScript } from '../shell/syntax/script-commands';
export { ABSENT as ABSENT_TOOLS } from './host-programs';
export { shellProgram } from '../shell';
