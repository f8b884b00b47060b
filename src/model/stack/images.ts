/** Well-known server images: their role, default port and data folder. */
import { familiarImage } from '../../api/index.ts';

export interface Product {
  /** A `monitor` observes or manages other services, and no request depends on it. */
  readonly role: 'store' | 'proxy' | 'monitor' | 'app';
  readonly port?: number;
  /** Where a database keeps data that must survive. Caches have none. */
  readonly folder?: string;
}

const store = (port: number, folder?: string): Product => ({
  role: 'store',
  port,
  ...(folder && { folder }),
});

export const POSTGRES_HOME = '/var/lib/postgresql';

/** Each pattern matches the last part of a repository's name. */
const PRODUCTS: readonly (readonly [RegExp, Product])[] = [
  [/^(postgres(ql)?|postgis|timescaledb(-ha)?|pgvector)$/, store(5432, POSTGRES_HOME)],
  [/^(mysql|mariadb|percona)(-server)?$/, store(3306, '/var/lib/mysql')],
  [/^mongo(db)?(-community-server)?$/, store(27_017, '/data/db')],
  [/^(redis(-stack(-server)?)?|valkey|keydb|dragonfly)$/, store(6379)],
  [/^memcached$/, store(11_211)],
  [/^rabbitmq$/, store(5672, '/var/lib/rabbitmq')],
  [/^elasticsearch(-oss)?$/, store(9200, '/usr/share/elasticsearch/data')],
  [/^opensearch$/, store(9200, '/usr/share/opensearch/data')],
  [/^(mssql-server.*|azure-sql-edge)$/, store(1433, '/var/opt/mssql')],
  [/^cassandra$/, store(9042, '/var/lib/cassandra')],
  [/^couchdb$/, store(5984, '/opt/couchdb/data')],
  [/^influxdb$/, store(8086, '/var/lib/influxdb')],
  [/^clickhouse(-server)?$/, store(8123, '/var/lib/clickhouse')],
  [/^neo4j$/, store(7687, '/data')],
  [/^minio$/, store(9000, '/data')],
  [/^(cp-)?kafka$/, store(9092, '/var/lib/kafka')],
  [/^(cp-)?zookeeper$/, store(2181, '/data')],
  [/^nats$/, store(4222)],
  [/^eclipse-mosquitto$/, store(1883)],
  [
    /^(nginx(-unprivileged|-proxy)?|openresty|traefik|caddy(-docker-proxy)?|haproxy|envoy|httpd)$/,
    { role: 'proxy', port: 80 },
  ],
  [/^(whoami|wordpress|nextcloud)$/, { role: 'app', port: 80 }],
];

const MONITOR =
  /\b(prometheus|grafana|alertmanager|cadvisor|exporter|loki|promtail|jaeger\w*|zipkin|otel|opentelemetry|visualizer|portainer|swarmpit|dozzle|watchtower|shepherd|fluentd|telegraf|\w+_exporter|kibana|netdata|newrelic|datadog|uptime-kuma|adminer|phpmyadmin|pgadmin4?|mongo-express|redis-commander|redisinsight)\b/;

/** A custom build of a monitoring tool usually keeps the tool's name for its service. */
export const isMonitor = (name: string, { role }: Product): boolean =>
  role === 'monitor' || (role === 'app' && MONITOR.test(name));

/** The images whose servers Drydock runs in a stack. All others get a placeholder. */
const SIMULATED =
  /^(postgres|mysql|mariadb|mongo|redis|memcached|nginx|httpd|traefik|traefik\/whoami)$/;

/** Removes Docker Hub's host names, and a digest, which the simulated registry wouldn't know. */
export const shortImage = (image: string): string =>
  familiarImage(image.replace(/^([\w.-]+\.)?docker\.(io|com)\/|@.*/g, ''));

export const repositoryOf = (image: string): string => shortImage(image).replace(/:[^/]*$/, '');

export const isSimulated = (repository: string): boolean => SIMULATED.test(repository);

/** Recognizes a service by its image or, for a custom build of a database, by its name or data folder. */
export function productOf(name: string, repository: string, mounted: readonly string[]): Product {
  const last = repository.replace('mssql/', 'mssql-').split('/').at(-1)!;
  const byImage = PRODUCTS.find(([pattern]) => pattern.test(last));
  if (byImage) return byImage[1];
  if (MONITOR.test(repository)) return { role: 'monitor' };
  const custom = PRODUCTS.find(
    ([pattern, { role, folder = '' }]) =>
      role === 'store' &&
      (pattern.test(name) ||
        (folder.startsWith('/var/') && mounted.some((path) => path.startsWith(folder)))),
  );
  return custom?.[1] ?? { role: /^(db|database)$/.test(name) ? 'store' : 'app' };
}
