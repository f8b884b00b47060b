// Comparison rules for the recordings of Docker 29 only.

const HUB_HOSTS = { 'registry-1': '⟨HUB⟩', auth: '⟨HUBAUTH⟩', index: '⟨HUBINDEX⟩' };
const COMPOSE_LAYER =
  /^ [0-9a-f]{12} (?:Pulling fs layer|Downloading|Download complete|Extracting|Pull complete|Already exists)\b.*\n/gm;

/** Normalizes what is random or depends on speed in the containerd image store, BuildKit and Compose 5. */
export function withoutRaces(text) {
  return text
    .replace(/\b(registry-1|auth|index)\.docker\.io\b/g, (_, host) => HUB_HOSTS[host])
    .replace(/(?<=\/snapshots\/)\d+/g, '⟨N⟩')
    .replace(/(?<="time(?:Nano)?":)\d+/g, '⟨N⟩')
    .replace(/(?<=checksum of ref )[a-z0-9-]+::[a-z0-9]+/g, '⟨REF⟩')
    // The terminal's width cuts off a digest.
    .replace(/^( => .*sha256:)[0-9a-f]{0,63}$/gm, '$1⟨CUT⟩')
    .replace(/^ [⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏] /gm, ' ⟨SPIN⟩ ')
    .replace(COMPOSE_LAYER, '')
    .replace(/(?<=^ Insecure Registries:\n)(?: {2}\S+\n)+/m, (lines) =>
      lines.match(/.*\n/g).sort().join(''),
    )
    // A FROM step ends as done, cached, both or canceled. "..." marks a step that another one interrupted.
    .replace(/^(\[[^\]\n]*\] FROM .*)(?:\n {2}(?:DONE|CACHED|CANCELED|\.\.\.))+$/gm, '$1')
    .replace(/\n {2}\.\.\.$/gm, '')
    .replace(/^ => (?:CACHED |CANCELED )(?=\[[^\]\n]*\] FROM )/gm, ' => ');
}

// The recorded engine was built from source and ran on a host with cgroup v1, with stand-ins for Docker Hub's images.
// The rules below mask what describes that setup instead of Docker 29. The fields must still be present.

const CGROUP_WARNING = 'WARNING: Support for cgroup v1 is deprecated';
const SETUP_LINE =
  /^( +(?:Go version|Git ?[Cc]ommit|Built|(?:containerd|runc|init) version|Kernel Version|Operating System):| (?:containerd|runc):\n +Version:).*$/gm;

export function withoutSetup(text) {
  return text.replace(SETUP_LINE, '$1').replace(new RegExp(`^${CGROUP_WARNING}.*\n`, 'm'), '');
}

const SETUP_FIELD =
  /^\$\.(Components\[[12]\]\.Version|Components\[\d\]\.Details\.GitCommit|\w+Commit\.\w+|OperatingSystem|OSVersion|Runtimes\..*\.features)$/;
const IMAGE_SIZE =
  /\.(Size|VirtualSize|SharedSize|LayersSize|SpaceReclaimed|TotalSize|Reclaimable)$/;

/** Masks the fields of a response body that describe the recording's setup. `path` is the field's JSON path. */
export function withoutSetupFields(value, route, path = '$') {
  if (path === '$.Warnings' && value?.length === 1 && value[0].startsWith(CGROUP_WARNING))
    return null;
  // A port conflict names the IPv4 or the IPv6 address, whichever is tried first.
  if (typeof value === 'string')
    return SETUP_FIELD.test(path) ? '⟨SETUP⟩' : value.replace('Bind for :::', 'Bind for 0.0.0.0:');
  if (typeof value === 'number') {
    const isOfImage = route.includes('/images/') || /^\$\.(Image|LayersSize)/.test(path);
    return isOfImage && IMAGE_SIZE.test(path) ? Math.sign(value) : value;
  }
  if (Array.isArray(value))
    return value.map((item, i) => withoutSetupFields(item, route, `${path}[${i}]`));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [
      name,
      withoutSetupFields(item, route, `${path}.${name}`),
    ]),
  );
}
