/** The host checks of `--online`, and the dialer for the host's own network. */
import { createHash } from 'node:crypto';
import { messageOf } from '../faults';
import type { HostCheck } from '../host-check';
import { isAbsence } from '../hub/refusal';
import type { Options } from '../options';
import type { Dialer } from './dialer';
import { wrongDigest } from './download';
import { dialerFor } from './gateway';
import { readManifest } from './manifests';
import { proxyOf, type Proxy } from './proxy';
import { digestOfTag } from './pull-through';
import { DOCKER_HUB, Upstream, bodyOf } from './upstream';
import { hostWire, type Wire } from './wire';

const TEST_IMAGE = 'library/hello-world';

/** Returns the dialer for these options. Throws if they can't work with the host's proxy and DNS. */
export async function openDialer(
  options: Options,
  wire: Wire = hostWire(process.env),
  proxy: Proxy | undefined = proxyOf(process.env),
): Promise<Dialer> {
  const { online, allow } = options;
  if (online === 'images' && allow.length > 0 && !proxy)
    throw new Error('--allow needs --online web, or HTTPS_PROXY');
  if (online === 'web' && allow.length === 0 && proxy) {
    const { hostname } = new URL(DOCKER_HUB);
    if ((await wire.resolve(hostname).catch(() => [])).length === 0)
      throw new Error(
        `This host can't resolve public names such as ${hostname}, so it can't check their addresses. ` +
          'List the names that the proxy may resolve with --allow.',
      );
  }
  return dialerFor(options, wire, proxy);
}

/** Pulls the smallest official image's configuration, which takes a token and a redirect as a layer does. */
export async function checkUpstream(dialer: Dialer, mirror: string): Promise<HostCheck> {
  const upstream = new Upstream(dialer, mirror);
  const get = async (kind: string, digest: string) => {
    const bytes = await bodyOf(await upstream.ask('GET', TEST_IMAGE, `${kind}/${digest}`));
    if (`sha256:${createHash('sha256').update(bytes).digest('hex')}` === digest) return bytes;
    throw wrongDigest(digest);
  };
  const where = mirror || DOCKER_HUB;
  try {
    const digest = await digestOfTag(upstream, TEST_IMAGE, 'latest');
    const top = readManifest(await get('manifests', digest));
    const image = top?.native ? readManifest(await get('manifests', top.native)) : top;
    if (!image?.config) throw new Error("it has no image for this host's platform");
    await get('blobs', image.config);
    return { missing: [], notes: [] };
  } catch (error) {
    if (mirror !== '' && isAbsence(error))
      return {
        missing: [],
        notes: [`${where} answers, but doesn't offer hello-world without a login.`],
      };
    return {
      missing: [`Could not pull hello-world from ${where}: ${messageOf(error)}`],
      notes: [],
    };
  }
}
