/** The host checks of `--online`, and the dialer for the host's own network. */
import { messageOf } from '../faults.ts';
import type { HostCheck } from '../host-check.ts';
import { isAbsence } from '../hub/refusal.ts';
import type { Options } from '../options.ts';
import type { Dialer } from './dialer.ts';
import { wrongDigest } from './download.ts';
import { dialerFor } from './gateway.ts';
import { digestOf, readManifest } from './manifests.ts';
import { partsOf, whyNotPulled } from './preloads.ts';
import { proxyOf, type Proxy } from './proxy.ts';
import { digestOfTag } from './pull-through.ts';
import { DOCKER_HUB, TEST_IMAGE, Upstream, bodyOf } from './upstream.ts';
import { hostWire, type Wire } from './wire.ts';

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
async function pullTestImage(upstream: Upstream): Promise<void> {
  const get = async (kind: string, digest: string) => {
    const bytes = await bodyOf(await upstream.ask('GET', TEST_IMAGE, `${kind}/${digest}`));
    if (digestOf(bytes) === digest) return bytes;
    throw wrongDigest(digest);
  };
  const digest = await digestOfTag(upstream, TEST_IMAGE, 'latest');
  const top = readManifest(await get('manifests', digest));
  const [native] = top?.native ?? [];
  const [config] = (native ? readManifest(await get('manifests', native)) : top)?.blobs ?? [];
  if (!config) throw new Error("it has no image for this host's platform");
  await get('blobs', config);
}

/** Tests a pull, looks for the images of `--pull` without downloading them, and reports the remaining pulls. */
export async function checkUpstream(
  dialer: Dialer,
  { hub, pull }: Options,
  say: (line: string) => void,
): Promise<HostCheck> {
  const upstream = new Upstream(dialer, hub);
  const where = hub || 'Docker Hub';
  const missing: string[] = [];
  const notes: string[] = [];
  try {
    await pullTestImage(upstream);
    say(`A test pull from ${where} worked.`);
  } catch (error) {
    if (hub !== '' && isAbsence(error))
      notes.push(`${where} answers, but doesn't offer hello-world without a login.`);
    else missing.push(`Could not pull hello-world from ${where}: ${messageOf(error)}`);
  }
  for (const image of missing.length === 0 ? pull : []) {
    const [repository, what] = partsOf(image);
    await upstream.ask('HEAD', repository, `manifests/${what}`).then(
      (response) => {
        response.destroy();
        say(`${where} has ${image}. The server pulls it when it starts without --check.`);
      },
      (error: unknown) => missing.push(`--pull ${image}: ${whyNotPulled(error)}`),
    );
  }
  const { pulls } = upstream;
  if (pulls)
    say(
      `Pulls left at ${where}: ${pulls.left} of ${pulls.limit} per ${pulls.hours} h, ` +
        "shared by all computers with this host's public address.",
    );
  return { missing, notes };
}
