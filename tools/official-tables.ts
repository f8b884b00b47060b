/**
 * Regenerates the tables of official images, as of a given date, from a clone of
 * docker-library/official-images:
 *   node tools/official-tables.ts CLONE 2026-01-14
 * It also reports historical tags that cannot be derived from the tables.
 */
import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { officialImages } from '../src/docker/hub/official/table.ts';
import { readFamily } from './official/history.ts';
import { linesFor } from './official/lines.ts';

/** The table files and the image families in each. */
const FILES = {
  bases: 'alpine debian ubuntu busybox buildpack-deps',
  redhat: 'centos fedora rockylinux almalinux amazonlinux oraclelinux',
  node: 'node',
  languages: 'python golang ruby php',
  runtimes: 'perl gcc elixir swift r-base',
  java: 'openjdk eclipse-temurin java amazoncorretto',
  builders: 'maven gradle composer',
  servers:
    'nginx httpd redis rabbitmq wordpress haproxy caddy registry zookeeper eclipse-mosquitto',
  'java-servers': 'tomcat solr sonarqube jenkins neo4j',
  sites: 'ghost nextcloud redmine odoo adminer phpmyadmin mongo-express',
  databases: 'postgres mysql mariadb mongo cassandra couchdb',
  tools: 'docker rust memcached nats traefik consul vault bash',
  monitoring: 'elasticsearch kibana logstash influxdb telegraf',
};

const [clone, until] = process.argv.slice(2);
if (clone === undefined || until === undefined) {
  console.error('Usage:  official-tables.ts CLONE DAY');
  process.exit(2);
}
let all = '';
for (const [file, names] of Object.entries(FILES)) {
  const tables = names.split(' ').map((name) => {
    const family = readFamily(clone, name, until);
    const lines = linesFor(family);
    const made = new Set(officialImages(lines.join('\n')).flatMap(({ tags }) => tags));
    const missing = [...family.tags].filter((tag) => !made.has(tag));
    const never = [...made].filter((tag) => !family.tags.has(tag));
    if (never.length > 0) lines.push(`!/${never.join(' ')}`);
    const table = lines.join('\n');
    all += table;
    console.log(
      `${name}: ${family.tags.size} tags, missing ${missing.length}:`,
      ...missing.slice(-5),
    );
    return `  ${/^\w+$/.test(name) ? name : `'${name}'`}: \`\n${table}\n\`,\n`;
  });
  const text =
    `/** Versions of official images as of ${until}, written by tools/official-tables.ts. */\n` +
    `export const ${file.toUpperCase().replace('-', '_')} = {\n${tables.join('')}};\n`;
  writeFileSync(new URL(`../src/docker/hub/official/${file}.ts`, import.meta.url), text);
}
console.log(`${(gzipSync(all, { level: 9 }).length / 1000).toFixed(1)} kB gzip`);
