/** Paths that an ordinary Linux host with systemd has, but a simulated node doesn't. */
import type { ApiError } from '../../../api/index.ts';

const ORDINARY = [
  /^\/usr\/share\/(zoneinfo(\/.+)?|ca-certificates)$/,
  /^\/(var|run)\/log\/journal$/,
  /^(\/var)?\/run\/(systemd|udev|dbus|containerd)(\/.+)?$/,
  /^(\/usr)?\/lib\/modules$/,
  /^\/dev\/(disk(\/by-\w+)?|log|mapper|net(\/tun)?|loop([0-7]|-control))$/,
];

/** The error for a missing path of these. Docker's own error would blame the user for it. */
export function ordinaryPathError(path: string): ApiError | undefined {
  if (!ORDINARY.some((pattern) => pattern.test(path.replace(/\/+$/, '')))) return undefined;
  return { status: 501, message: `not simulated: the host's ${path}` };
}
