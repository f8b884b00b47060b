/**
 * Software that had stopped working by August 22, 2026, the date of a Docker 29 cluster (versions/calendar.ts).
 * Each row has its source, and the month of the change where that is known. Clusters on earlier engines keep
 * their earlier date, so none of this applies to them.
 */

interface Dated {
  /** The month, such as `2025-08`. */
  readonly since?: string;
  readonly source: string;
}

interface RetiredImages extends Dated {
  /** Matches `repository:tag`, with official images under `library/`. */
  readonly images: RegExp;
  /** The image to use instead. `$1` and `$2` are the pattern's groups. */
  readonly replacement: string;
}

const LIBRARY = 'docker-library/official-images';

/** Tags that their publishers have deleted. The first matching row counts. */
export const REMOVED_IMAGES: readonly RetiredImages[] = [
  // Only exact versions and prereleases of `openjdk` remain.
  {
    images: /^library\/(?:openjdk(?!:\d+(?:[.ub]\d|-ea|-rc|-b\d))|java):(8|11|17|21|25)(-jre)?\b.*/,
    replacement: 'eclipse-temurin:$1$2',
    source: 'docker-library/openjdk#550',
  },
  {
    images: /^library\/(?:openjdk(?!:\d+(?:[.ub]\d|-ea|-rc|-b\d))|java):.*/,
    replacement: 'eclipse-temurin:21',
    source: 'docker-library/openjdk#550',
  },
  { images: /^library\/(centos|rockylinux):latest$/, replacement: 'rockylinux:9', source: LIBRARY },
  { images: /^library\/oraclelinux:latest$/, replacement: 'oraclelinux:9', source: LIBRARY },
  {
    images: /^library\/(elasticsearch|kibana|logstash):latest$/,
    replacement: '$1:8.19.0',
    source: LIBRARY,
  },
  { images: /^library\/jenkins:latest$/, replacement: 'jenkins/jenkins:lts', source: LIBRARY },
  { images: /^library\/(consul|vault):latest$/, replacement: 'hashicorp/$1', source: LIBRARY },
  {
    images: /^bitnami\/([^:]+):(?!latest$)(.*)/,
    replacement: 'bitnamilegacy/$1:$2',
    since: '2025-08',
    source: 'bitnami/containers#83267',
  },
  {
    images: /^bitnami\/(etcd|kafka|minio|pgbouncer|rabbitmq|zookeeper):latest$/,
    replacement: 'bitnamilegacy/$1',
    since: '2025-08',
    source:
      'bitnami/containers#85621, #87981, #88031, #89991; bitnami/vms#1851; docker/hub-feedback#2500',
  },
];

interface PinnedClient extends RetiredImages {
  /** The Engine API version that the program always asks for. */
  readonly api: string;
  /** The environment variable that overrides the version, if the program reads one. */
  readonly variable?: string;
}

/** Programs that don't negotiate the API version. Docker 29 raised its minimum above theirs. */
export const PINNED_CLIENTS: readonly PinnedClient[] = [
  {
    images:
      /^library\/traefik:(?:v?2(?:\.(?:\d|10)\b|\.11\.(?:[12]?\d|30)\b)|montdor|cantal|chevrotin|picodon|livarot|brie|rocamadour|epoisses|vacherin|banon|saintmarcelin).*/,
    api: '1.24',
    replacement: 'traefik:v2.11',
    since: '2025-11',
    source: 'traefik/traefik#12253, fixed in 2.11.31',
  },
  {
    images:
      /^library\/traefik:(?:v?(?:1|3\.[0-5]|3\.6\.0)\b|alpine|maroilles|beaufort|comte|munster|saintnectaire|chaource|chabichou).*/,
    api: '1.24',
    replacement: 'traefik:v3.6',
    since: '2025-11',
    source: 'traefik/traefik#12253, fixed in 3.6.1',
  },
  {
    images: /^(?:ghcr\.io\/)?containrrr\/watchtower:.*/,
    api: '1.25',
    variable: 'DOCKER_API_VERSION',
    replacement: 'nickfedor/watchtower',
    since: '2025-11',
    source: 'containrrr/watchtower#2122',
  },
];
