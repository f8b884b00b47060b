/** Substitutes for public images that the simulated Hub lacks, for users who have allowed placeholders. */
import { english } from '../../../lib/base/index.ts';
import { familiarImage, incomplete, NOTES_LABEL, PLACEHOLDER_PATH } from '../../../api/index.ts';
import type { CatalogImage } from '../catalog.ts';
import { dockerfileImage } from './dockerfile-image.ts';
import { baseNamed, offersByRule, offersIn } from './index.ts';

/** Official images that Drydock may lack. Any other name without a namespace is a typo or a local image. */
const OFFICIAL = `aerospike almalinux amazoncorretto arangodb archlinux backdrop bonita chronograf
clickhouse clojure couchbase crate dart emqx erlang flink friendica gcc
geonetwork groovy haproxy haskell haxe hylang ibm-semeru-runtimes ibmjava iojs
irssi java jenkins jruby julia kapacitor kong krakend liquibase matomo mediawiki
monica mono nats-streaming odoo open-liberty oraclelinux orientdb owncloud
percona perl photon piwik plone postfixadmin pypy rails django rethinkdb
rocket.chat ros sapmachine sentry spark storm swipl teamspeak unit varnish
websphere-liberty xwiki yourls znc`.split(/\s/);

/** The ports of well-known servers that other containers use without publishing them. */
const PORTS = `kafka:9092 zookeeper:2181 mssql:1433 sql-edge:1433 oracle:1521
elasticsearch:9200 opensearch:9200 postg:5432 pgvector:5432 timescale:5432
mysql:3306 maria:3306 percona:3306 mongo:27017 redis:6379 valkey:6379
rabbitmq:5672 etcd:2379 mailhog:1025 mailpit:1025 minio:9000 loki:3100
zipkin:9411 keycloak:8080 nginx:80 apache:80`
  .split(/\s/)
  .map((entry) => entry.split(':'));

/** Whether a real registry may have this repository. */
export const mayExist = (repository: string): boolean =>
  !repository.startsWith('library/') ||
  OFFICIAL.includes(repository.slice('library/'.length)) ||
  offersIn(repository).length > 0;

/** Scores how well `other` substitutes for `tag`: first by variant, then by version. */
function similarity(tag: string, other: string): number {
  const variant = (text: string) => text.match(/alpine|fpm|apache|management|sdk/g)?.join() ?? '';
  const [wanted = [], found = []] = [tag, other].map(
    (text) => text.match(/\d+/g)?.map(Number) ?? [],
  );
  const distance = (i: number) => Math.min(99, Math.abs((wanted[i] ?? 999) - (found[i] ?? 999)));
  return (
    (variant(tag) === variant(other) ? 1e7 : 0) -
    distance(0) * 1e4 -
    distance(1) * 100 -
    other.length
  );
}

/** The closest tag of a known repository, or else an image that contains only the placeholder server. */
export function substituteImage(repository: string, tag: string): CatalogImage {
  const name = familiarImage(repository);
  const [closest] = [...offersIn(repository), ...offersByRule(repository)]
    .flatMap((offer) =>
      offer.tags.map((other) => ({ offer, other, score: similarity(tag, other) })),
    )
    .toSorted((a, b) => b.score - a.score);
  const base =
    closest?.offer.image() ??
    baseNamed(/alpine/.test(name + tag) ? 'alpine:3.18' : 'buildpack-deps:bookworm-curl');
  const image = { repository, tags: [tag], created: base.created, base, classic: undefined };
  const wanted = `${name}:${tag}`;
  const note = incomplete(
    closest
      ? english`${wanted} is a copy of ${`${name}:${closest.other}`}`
      : english`${wanted} is a placeholder`,
  );
  const label = { instruction: `LABEL ${NOTES_LABEL}=${note}` };
  if (closest) return dockerfileImage({ ...image, steps: [label] });
  const port = PORTS.find(([word]) => name.includes(word!))?.[1];
  return dockerfileImage({
    ...image,
    steps: [
      label,
      {
        instruction: `COPY placeholder ${PLACEHOLDER_PATH}`,
        layer: [4096, 512, (layer) => layer.server(PLACEHOLDER_PATH, name, [])],
      },
      ...(port ? [{ instruction: `EXPOSE ${port}` }] : []),
      { instruction: `ENTRYPOINT ["${PLACEHOLDER_PATH}"]` },
      { instruction: 'CMD []' },
    ],
  });
}
