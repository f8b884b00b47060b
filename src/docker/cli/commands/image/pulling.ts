/** `POST /images/create` with live progress (docker/cli: cli/command/image/trust.go imagePullPrivileged). */
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import { open } from '../../client.ts';
import { showMessages, type MessageDisplay } from '../../message-display.ts';
import { registryAuth } from '../../registry-auth.ts';

/**
 * Pulls `NAME:TAG` or `NAME@DIGEST`, or all tags if the image is a bare `NAME`. If `display` is undefined, no
 * progress is shown.
 */
export function* pullTo(
  image: string,
  platform: string,
  display: MessageDisplay | undefined,
  env: Readonly<Record<string, string>>,
): Sys<void> {
  const headers = yield* registryAuth(env, image);
  const digest = image.indexOf('@');
  const colon = image.search(/:[^/:]*$/);
  const cut = digest >= 0 ? digest : colon;
  const opened = yield* open('POST', '/images/create', {
    query: {
      fromImage: cut < 0 ? image : image.slice(0, cut),
      tag: cut < 0 ? undefined : image.slice(cut + 1),
      platform: platform || undefined,
    },
    headers,
  });
  yield* showMessages(opened.fd, display);
  yield* sys.close(opened.fd);
}
