/** Tests of Why? and of the editor's marks for Compose and stack files, on whole nodes. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { sample } from '../../../testing/sample.ts';
import { sourceOf, whyCases, type WhyCase } from '../../../testing/why-cases.ts';
import { compose } from '../../../testing/why-rows.ts';
import { explain, tryFixes } from '../index.ts';
import { mistakesInDraft } from './draft.ts';

const UP = 'docker compose up -d';
const WEB = 'services:\n  web:\n    image: nginx\n';
const PORTS = `${WEB}    ports:\n      - "80:80"\n`;
const MISALIGNED = PORTS.replace(' ports', 'ports');
const options = { engineVersion: '29.7.2' };

const refused = (name: string, text: string, says: string, more?: Partial<WhyCase>): WhyCase => ({
  name,
  options,
  files: { 'compose.yaml': text },
  run: [UP],
  rule: 'mistake in a Compose file',
  kinds: ['command-failed', 'file-mistake'],
  says,
  cures: true,
  ...more,
});

const DEPLOY = ['docker swarm init', 'docker stack deploy -c compose.yaml shop && sleep 15'];
const BY_DAEMON = { rule: 'setting that the daemon refuses', kinds: ['file-mistake'] } as const;

// The cases of search.test.ts, with a trial of each fix.
whyCases(
  sample(
    [
      refused('a key that is out of line', MISALIGNED, 'Line 4 of `compose.yaml`: The indentation'),
      refused(
        'ports under deploy',
        `${WEB}    deploy:\n      ports:\n        - "80:80"\n`,
        'belongs under `web`',
      ),
      refused('no services', 'web:\n  image: nginx\n', 'Add a line `services:`'),
      refused('images', WEB.replace('image', 'images'), 'The key is `image`'),
      refused('no space after a dash', PORTS.replace('- ', '-'), 'A space must follow the dash'),
      refused('typographic quotes', PORTS.replace('"80:80"', '“80:80”'), 'typographic'),
      refused('volumes under services', `${WEB}  volumes:\n    data:\n`, 'the name of a service'),
      refused('a path as a volume', `${WEB}    volumes:\n      - src/app:/data\n`, '`./src/app`'),
      refused('a Boolean as a restart policy', `${WEB}    restart: false\n`, '`"no"`'),
      refused(
        'memory without a unit',
        `${WEB}    deploy:\n      resources:\n        limits:\n          memory: 512\n`,
        '`512M`',
      ),
      refused('dockerfile beside build', '', 'It belongs under `build`', {
        files: {
          'compose.yaml': 'services:\n  web:\n    build: .\n    dockerfile: Dockerfile.dev\n',
          'Dockerfile.dev': 'FROM nginx\n',
        },
      }),
      refused('an undeclared volume', `${WEB}    volumes:\n      - data:/data\n`, '`./data`'),
      refused(
        'a mapping in a list',
        `${WEB}    environment:\n      - NAME: value\n`,
        '`- NAME=value`',
      ),
      refused('quotes that only the daemon refuses', WEB.replace('nginx', '“nginx”'), 'Line 3'),
      refused('the same in a stack', WEB.replace('nginx', '“nginx”'), 'Line 3', {
        run: ['docker swarm init', 'docker stack deploy -c compose.yaml shop'],
      }),
      refused(
        'a policy that only the daemon refuses',
        `${WEB}    restart: "false"\n`,
        'Line 4 of `compose.yaml`: Docker refuses this `restart` setting',
        { ...BY_DAEMON, cures: 'restart: "no"' },
      ),
      refused(
        'a sysctl that fails the start',
        `${WEB}    sysctls: [vm.swappiness=1]\n`,
        '`sysctls`',
        {
          ...BY_DAEMON,
          ask: 'container:web',
          kinds: ['start-failed', 'file-mistake'],
          cures: false,
        },
      ),
      refused(
        'a constraint that Swarm refuses',
        `${WEB}    deploy:\n      placement:\n        constraints: [node.role=manager]\n`,
        'Line 6',
        {
          ...BY_DAEMON,
          run: DEPLOY,
          kinds: ['constraint-malformed', 'file-mistake'],
          cures: 'role==manager',
        },
      ),
      refused('a capability that a node refuses', `${WEB}    cap_add: [net-admin]\n`, '`cap_add`', {
        ...BY_DAEMON,
        run: DEPLOY,
        kinds: ['service-short', 'file-mistake'],
        cures: false,
      }),
      refused('a tab', WEB.replace('    image', '\timage'), 'tabs'),
    ],
    32,
  ),
);

whyCases([
  {
    name: 'a dependency in a profile',
    options,
    files: {
      'compose.yaml': compose({
        main: ['image: alpine', 'profiles: [dev]'],
        mail: ['image: alpine', 'depends_on: [main]'],
      }),
    },
    run: ['docker compose up -d'],
    rule: 'mistake in a Compose file',
    kinds: ['file-mistake'],
    says: '`main` has `profiles`',
    never: /depends_on/,
  },
  refused('CRLF and a byte order mark', `\ufeffweb:\r\n  images: nginx\r\n`, 'And: Line 2', {
    run: ['docker compose config'],
    cures: '    image: nginx\r',
  }),
  refused('an override in another folder, with a variable', '', 'Line 3 of `prod.yaml`', {
    files: { 'shop/compose.yaml': WEB, 'shop/prod.yaml': 'services:\n  web:\n    usr: ${WHO:?}\n' },
    run: ['cd shop && WHO=root docker compose -f compose.yaml -f prod.yaml up'],
    cures: 'user: ${WHO:?}',
  }),
  refused('a stack', `${WEB}    replicas: 2\n`, 'It belongs under `deploy`', {
    run: ['docker swarm init', 'docker stack deploy -c compose.yaml shop'],
  }),
  refused('an error that only has a line', `${WEB}    ports: ["80:http"]\n`, 'Line 4', {
    rule: 'line that the loader refuses',
    kinds: ['config-line'],
    verdict: 'unknown',
    cures: false,
  }),
  refused('a file that has changed since', MISALIGNED, 'did not find expected key', {
    run: [UP, 'sed -i "s/ports/ prots/" compose.yaml'],
    rule: 'files refused by the loader',
    kinds: ['config-invalid'],
    verdict: 'unknown',
    cures: false,
  }),
  refused('a stack file from a pipe', MISALIGNED, 'did not find expected key', {
    run: ['docker stack deploy -c - shop < compose.yaml'],
    rule: 'files refused by the loader',
    kinds: ['config-invalid'],
    verdict: 'unknown',
    cures: false,
  }),
]);

test.each(
  sample(
    [
      ['a taken port', PORTS.replace('ports', 'prots'), UP, 'docker rm -f other'],
      [
        'a missing bind source',
        `${WEB}    volume:\n      - /srv/site:/site\n`,
        DEPLOY.join('; '),
        'mkdir -p /srv/site',
      ],
    ],
    2,
  ),
)(
  'the trial withholds a repair that meets %s',
  { tags: ['slow'] },
  async (_, text, command, clear) => {
    const cluster = new InlineCluster({ nodes: 1, ...options });
    cluster.writeFile('node1', '/root/compose.yaml', text);
    cluster.exec('node1', 'docker run -d --name other -p 80:80 nginx');
    cluster.exec('node1', command);
    const { fixes } = await explain(sourceOf(cluster));
    expect(fixes).toHaveLength(1);
    expect(await tryFixes(cluster, fixes)).toBeUndefined();
    cluster.exec('node1', clear);
    expect(await tryFixes(cluster, fixes)).toBeDefined();
  },
);

test('a draft is checked as it is likely to be used', async () => {
  const cluster = new InlineCluster({ nodes: 1, ...options });
  const marked = async (name: string, text: string) => {
    const draft = { node: 'node1', path: `/root/${name}`, text };
    return (await mistakesInDraft(sourceOf(cluster), draft)).map(({ line }) => line);
  };
  for (const name of ['compose.yaml', 'stack.yml', 'shop.yml'])
    expect([await marked(name, MISALIGNED), await marked(name, PORTS)]).toEqual([[4], []]);
  expect(await marked('prometheus.yml', 'global:\n  scrape_interval: 5s\n')).toEqual([]);
  expect(await marked('linuxkit.yml', 'services:\n  - name: a\n    image: b\n')).toEqual([]);
  expect(await marked('compose.yaml', 'services:\n  web:\n    image: ${IMAGE}\n')).toEqual([]);

  cluster.writeFile('node1', '/root/compose.yaml', WEB);
  const override = 'services:\n  web:\n    user: me\n';
  for (const name of ['compose.override.yaml', 'compose.prod.yaml']) {
    expect(await marked(name, override)).toEqual([]);
    expect(await marked(name, override.replace('user', 'usr'))).toEqual([3]);
  }

  const limited = `${WEB}    mem_limit: 1g\n`;
  expect(await marked('compose.yaml', limited)).toEqual([]);
  cluster.exec('node1', 'docker stack config -c compose.yaml');
  expect(await marked('compose.yaml', limited)).toEqual([4]);
});
