/** The spelling of ordinary words, which tells them from random letters. */

/** For each letter, those that follow it in technical English. They are 98% of its pairs, and 47% of all pairs. */
const FOLLOWERS = `a:bcdfgiklmnprstuvwyz b:aeilmorsuy c:acehiklorstuy d:abdegilmnoprsuvy
  e:abcdefghijklmnopqrstuvwxy f:aefilortuy g:aeghilnorsu h:aeiortu i:abcdefgklmnoprstvxz j:aeos k:aeinosu
  l:adefilostuvy m:abeimopsuy n:acdefgijklmnostuvy o:abcdefgijklmnoprstuvwx p:adehiloprstuy q:lu
  r:acdefgiklmnoprstuvwy s:acehiklmnopqstuwy t:acdefhiloprstuwy u:abcdefgilmnoprst v:aeio w:aehinors x:aceipt
  y:ceinopst z:aeio`;

export const COMMON_PAIRS: ReadonlySet<string> = new Set(
  FOLLOWERS.split(/\s+/).flatMap((entry) => Array.from(entry.slice(2), (next) => entry[0]! + next)),
);

/** The endings of long words, such as "configuration". */
export const ENDING =
  /(ations?|[cpu]tions?|ssions?|ments?|[ae]nc(es?|ies)|ilit(y|ies)|ically|fully|ators?|tures?|izing|ized)$/;

/** Terms that settings often have. Many of them don't follow the spelling of English. */
export const KNOWN_WORDS: ReadonlySet<string> = new Set(
  // untranslated: words to recognize
  `aarch64 admin alpine amd64 amqp amqps api app application arm64 asgi aspnet aspnetcore asyncpg aws awt backend bin
  bookworm bullseye cache certificates certs cfg cgi cloudflare cmd cnf conf config cpu cpus crt css csv data db
  debug default deploy dev development django docker dotnet elasticsearch entrypoint etc fastcgi fpm frontend gcr
  ghcr github gzip healthcheck home htdocs html http https i18n img influxdb ipv4 ipv6 java jdbc jdk jpeg jpg jre js
  json jvm jwt k8s kafka latest letsencrypt lib linux linuxserver loadbalancer local localhost log4j log4j2 logs main
  mariadb max mcr microservice microservices mnt mongo mongodb mqtt mssql myapp mydb mysql neo4j nfs nginx node npm
  oauth2 openjdk pdf pgdata pgsql php phpmyadmin png pnpm postgres postgresql prod production proxy psycopg2 public readme
  py pymysql python rabbitmq redis root server sha256 share slim smtp sql sqlite sqlite3 src srv ssl sslmode stable staging
  svc svg tcp test tls tmp tmpfs toml traefik txt udp unprivileged uploads user usr utf utf8 utf8mb4 uwsgi var vhosts
  web webp worker wsgi www wwwroot xdebug xml xms xmx xss xx yaml yml`.split(/\s+/),
);
