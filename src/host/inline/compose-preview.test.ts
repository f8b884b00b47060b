/**
 * The page's preview of a Compose project: what `up` would change, which line causes it, and why a container
 * was recreated.
 */
import { describe, expect, it } from 'vitest';
import {
  jsonRequest,
  type ProjectXray,
  type ProjectsXray,
  type SettingChange,
} from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { InlineCluster } from './index.ts';

const SECOND = 1_000_000;

const BASE = `services:
  common:
    image: alpine:3.18
    working_dir: /srv
`;
const FILE = `x-env: &env
  LEVEL: info
services:
  web:
    extends: { file: base.yaml, service: common }
    command: sleep 1000
    init: true
    environment:
      <<: *env
      MODE: \${MODE}
    env_file: web.env
    depends_on:
      job: { condition: service_completed_successfully }
  job:
    image: alpine:3.18
    command: 'true'
`;

class Shop {
  private readonly cluster: InlineCluster;

  constructor(engineVersion = '28.5.2') {
    const options = { seed: 5, nodes: 1, hub: 'stand-in', engineVersion } as const;
    this.cluster = new InlineCluster(options);
    this.cluster.runFor(SECOND);
    this.write('base.yaml', BASE);
    this.write('compose.yaml', FILE);
    this.write('.env', '# which one\nMODE=dev\n');
    this.write('web.env', 'TONE=low\n');
  }

  write(name: string, text: string): void {
    this.cluster.writeFile('node1', `/root/shop/${name}`, text, 0o644);
  }

  run(line: string): void {
    const { exitCode, stderr } = this.cluster.exec('node1', line);
    expect(exitCode, stderr).toBe(0);
  }

  up(more = ''): void {
    this.run(`cd shop && docker compose up -d --quiet-pull ${more}`);
  }

  lookAtAll(): ProjectsXray {
    const request = jsonRequest('GET', '/xray/projects');
    const { body } = this.cluster.machine('node1').look!(request, this.cluster.now);
    return JSON.parse(decodeUtf8(body)) as ProjectsXray;
  }

  look(): ProjectXray {
    return this.lookAtAll().shown!;
  }

  /** The planned actions as text, such as "web: recreate" or "job: start". */
  steps(): string[] {
    const { services, resources } = this.look();
    return [
      ...resources.map(({ name, step }) => `${name}: ${step}`),
      ...services.flatMap(({ name, missing, containers }) => [
        ...(missing > 0 ? [`${name}: create`] : []),
        ...containers.map(({ step }) => `${name}: ${step}`),
      ]),
    ];
  }

  get traceHash(): string {
    return this.cluster.traceHash();
  }
}

/** Formats a changed setting, such as "base.yaml:4 working_dir: /srv -> /data". */
function told({ key, before = '', after = '', place, variables = [] }: SettingChange): string {
  const short = ({ file, line }: { file: string; line: number }) =>
    `${file.slice('/root/shop/'.length)}:${line}`;
  const sources = variables.map(({ name, place: at }) => ` (${name} in ${short(at)})`).join('');
  return `${place ? short(place) : ''} ${key}: ${before} -> ${after}${sources}`;
}

describe('a Compose project compared with what is running', () => {
  it('reports what up would do without changing anything', { tags: ['slow'] }, () => {
    const shop = new Shop();
    const other = new Shop();
    expect(shop.steps()).toEqual(['shop_default: create', 'job: create', 'web: create']);
    for (const one of [shop, other]) one.up();
    expect(shop.steps()).toEqual(['job: start', 'web: keep']);
    expect(shop.traceHash).toBe(other.traceHash);
  });

  it('names the line that causes a container to be recreated', () => {
    const shop = new Shop();
    shop.up();
    shop.write('base.yaml', BASE.replace('/srv', '/data'));
    shop.write('compose.yaml', FILE.replace('info', 'debug').replace('1000', '2000'));
    shop.write('.env', '# which one\nMODE=prod\n');
    shop.write('web.env', 'TONE=high\n');
    const changes = [
      'compose.yaml:6 command: sleep 1000 -> sleep 2000',
      'compose.yaml:2 environment.LEVEL: info -> debug',
      'compose.yaml:10 environment.MODE: dev -> prod (MODE in .env:2)',
      'web.env:1 environment.TONE: low -> high',
      'base.yaml:4 working_dir: /srv -> /data',
    ];
    const webOf = ({ services }: ProjectXray) => services.find(({ name }) => name === 'web')!;
    const before = webOf(shop.look()).containers[0]!;
    expect(before).toMatchObject({ step: 'recreate', why: 'settings' });
    expect(before.changes.map(told)).toEqual(changes);
    shop.up();
    const after = webOf(shop.look()).containers[0]!;
    expect(after).toMatchObject({ step: 'keep', changes: [], made: { newImage: false } });
    expect(after.made!.changes.map(told)).toEqual(changes);
  });

  it('knows that up ignores changed source code and build does not', { tags: ['slow'] }, () => {
    const shop = new Shop();
    shop.write('Dockerfile', 'FROM alpine:3.18\nCOPY greeting /\nCMD ["sleep", "1000"]\n');
    shop.write('greeting', 'hello\n');
    shop.write('compose.yaml', 'services:\n  app:\n    build: .\n    init: true\n');
    shop.up();
    expect(shop.look().services[0]).toMatchObject({ newer: [], containers: [{ step: 'keep' }] });
    shop.write('greeting', 'good morning\n');
    expect(shop.look().services[0]).toMatchObject({ newer: ['greeting'] });
    shop.up('--build');
    expect(shop.look().services[0]).toMatchObject({
      newer: [],
      containers: [{ step: 'keep', made: { changes: [], newImage: true } }],
    });
  });

  it("reports an invalid file with Compose's error message", () => {
    const shop = new Shop();
    shop.write('compose.yaml', 'services:\n  web:\n    imag: nginx\n');
    expect(shop.look().error).toMatch(/validating .*additional properties 'imag' not allowed/);
  });

  it('detects a node without a daemon and one without Compose', () => {
    const shop = new Shop();
    shop.run('systemctl stop docker');
    expect(shop.look().error).toMatch(/^Cannot connect to the Docker daemon/);
    expect(new Shop('20.10.24').lookAtAll()).toEqual({ projects: [], lacksCompose: true });
  });
});
