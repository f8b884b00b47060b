/** The checks of a container's creation and start that need no image, file, network or other container. */
import { isApiError, type ApiError } from '../../../api';
import { valueIn, withWording, type Release } from '../../../api/versions';
import { logConfigOf } from '../settings';
import type { CreateRequest } from './host-config';
import { logFlaw } from './log-rotation';
import { requestedMounts, validateName, validateRequest, type Validator } from './validate';
import { checkSysctls } from './validate-modes';

/** What is known of a daemon from outside. A check of anything that is unknown passes. */
export interface KnownDaemon {
  readonly release: Release;
  readonly cpus?: number | undefined;
  readonly logDriver?: string | undefined;
}

export function containerObjection(
  { release, cpus = Infinity, logDriver = '' }: KnownDaemon,
  request: CreateRequest,
  name?: string,
): ApiError | undefined {
  const daemon: Validator = {
    settings: { 'log-driver': logDriver },
    kernel: { cpus },
    inRelease: (difference) => valueIn(release, difference),
  };
  const host = request.HostConfig ?? {};
  const mounts = requestedMounts(daemon, host);
  const flaw =
    validateRequest(daemon, request, true) ??
    (name ? validateName(name) : undefined) ??
    (isApiError(mounts) ? mounts : undefined) ??
    logFlaw(logConfigOf(daemon.settings, host)) ??
    checkSysctls(host);
  return flaw && withWording(release, flaw);
}
