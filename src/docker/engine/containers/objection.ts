/** The checks of a container's creation and start that need no image, file, network or other container. */
import { isApiError, type ApiError } from '../../../api/index.ts';
import { valueIn, withWording, type Release } from '../../../api/versions/index.ts';
import { logConfigOf } from '../settings.ts';
import type { CreateRequest } from './host-config.ts';
import { logFlaw } from './log-rotation.ts';
import { requestedMounts, validateName, validateRequest, type Validator } from './validate.ts';
import { checkSysctls } from './validate-modes.ts';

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
