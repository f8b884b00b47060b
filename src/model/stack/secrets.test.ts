import { expect, test } from 'vitest';
import { isSecretName } from '../secrets/index.ts';
import { Secrets } from './secrets.ts';

/** In each text, § stands for a secret. */
const COMMANDS = [
  'serve --api-key=§ --port 80',
  'serve --db-password § --verbose',
  'serve -auth-token "§" && echo done',
  'java -Dspring.datasource.password=§ -jar app.jar',
  `sh -c "PGPASSWORD='§' psql -h db"`,
  `sh -c 'redis-server --requirepass §'`,
  'addr=nas,username=bob,password=§,vers=3.0',
  'Server=db;Pwd=§;Database=shop',
  'curl -f http://localhost/health?token=§&deep=1',
  'curl -H "Authorization: Bearer §" -H "X-Api-Key:§" localhost',
  'curl -f -u bob:§ localhost',
  'migrate postgres://bob:§@db:5432/shop redis://:§@cache',
  'git clone https://token:§@example.com/a.git',
  'redis-cli -h cache -a § ping',
  'mysqladmin ping -uroot -p§',
  'serve --config {"clientSecret": "§", "id": 1}',
  'serve ${API_TOKEN:-§}',
];
const FILES = [
  'port 6379\nrequirepass §\n',
  'proxy_set_header Authorization "Basic §";\nproxy_pass http://auth:80;\n',
  'stats auth §\nuse_backend auth if is_login\n',
  '[smtp]\npassword = §\r\nhost = mail\n',
  'basic_auth:\n  password: §\n  username: bob\n',
];
const HARMLESS = [
  'serve --password-file /run/secrets/db --auth --port 80 --tls-key /certs/a.key',
  'sh -c "serve --token=$$(cat /run/secrets/token) --password $$DB_PASSWORD"',
  'wait-for token-service:8080 http://passbolt:80/a@b',
  'vault token lookup',
];

test.each(['hunter2', 'p@ss/w0rd,x', '$$apr1$$abcdefgh$$ijklmnop'])('masks %s', (secret) => {
  const check = (texts: string[], isFile: boolean) =>
    expect(
      texts.map((text) => new Secrets().maskText(text.split('§').join(secret), isFile)),
    ).toEqual(texts.map((text) => text.replaceAll('§', 'masked')));
  check([...COMMANDS, ...HARMLESS], false);
  check(FILES, true);
});

test('masks whole values in lists and mappings, and then their repeats', () => {
  const secrets = new Secrets(['db']);
  const settings = {
    command: ['serve', '--password', 'two words', '--pin-token', 1234, '--key=a b', 'db', 'again'],
    test: ['CMD', 'redis-cli', '-a', 'hunter2', 'ping'],
    labels: ['a.basicauth.users=bob:x y', 'traefik.http.routers.token.rule=Host(`a`)'],
    options: { 'splunk-token': 'again', dbPassword: 'db', tag: 'web' },
  };
  secrets.maskSetting(settings, '');
  secrets.maskRepeats([], {});
  expect(secrets.maskSetting(settings, '')).toEqual({
    command: [
      'serve',
      '--password',
      'masked',
      '--pin-token',
      'masked',
      '--key=masked',
      'db',
      'masked',
    ],
    test: ['CMD', 'redis-cli', '-a', 'masked', 'ping'],
    labels: ['a.basicauth.users=masked', settings.labels[1]],
    options: { 'splunk-token': 'masked', dbPassword: 'masked', tag: 'web' },
  });
});

test('tells the names of secrets from those of settings about them', () => {
  const secret =
    'DB_PASS MYSQL_PWD SECRET_KEY_BASE APP_KEYS --api-key authToken a.secret.value NEO4J_AUTH';
  const other =
    'PWD DB_PASSWORD_FILE --password-stdin TOKEN_TTL passHostHeader a.basicauth.realm AUTHOR';
  expect(`${secret} ${other}`.split(' ').filter(isSecretName)).toEqual(secret.split(' '));
});
