/** The space that packages take. The real sizes were measured with tools/real/layer-bytes.sh. */
import { describe, expect, test } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { InlineCluster } from './index.ts';
import REAL from '../testdata/package-sizes.json' with { type: 'json' };

const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
cluster.runFor(1_000_000);

function run(line: string): string {
  const { exitCode, stdout, stderr } = cluster.exec('node1', line);
  if (exitCode !== 0) throw new Error(stdout + stderr);
  return stdout.trim();
}

const topLayer = (image: string) =>
  Number(run(`docker history --human=false --format '{{.Size}}' ${image} | sed -n 1p`));

/** Builds the image `app` with a RUN instruction for each command, and returns the size of its last layer. */
function layer(image: string, ...commands: readonly string[]): number {
  const text = [`FROM ${image}`, ...commands].join('\nRUN ');
  cluster.writeFile('node1', '/root/app/Dockerfile', `${text}\n`, 0o644);
  run('docker build -q -t app /root/app');
  return topLayer('app');
}

const MB = 1e6;
const error = (bytes: number, real: number) => Math.abs(bytes / real - 1);
const INSTALL = 'apt-get update && apt-get install -y';

describe('apt', () => {
  test.each(REAL.installs)(
    '$image: $command',
    { tags: ['slow'] },
    ({ image, command, bytes, gzipped }) => {
      expect(error(layer(image, command), bytes)).toBeLessThan(0.25);
      run(
        'docker start registry || docker run -d --name registry -p 5000:5000 registry:2; sleep 1',
      );
      run('docker tag app localhost:5000/app && docker push localhost:5000/app');
      const manifest = run('docker manifest inspect --insecure localhost:5000/app');
      const { layers } = JSON.parse(manifest) as { layers: { size: number }[] };
      expect(error(layers.at(-1)!.size, gzipped)).toBeLessThan(0.25);
    },
  );

  test.each(sample(REAL.cleanups, 7))(
    '$cleanup saves $saved bytes',
    ({ command, cleanup, saved }) => {
      const own = layer('debian:12', command) - layer('debian:12', `${command} ${cleanup}`);
      // Logs make two real installations differ by a few kilobytes.
      expect(Math.abs(own - saved)).toBeLessThan(Math.max(10_000, saved / 4));
    },
  );

  test('a cleanup in a later layer hides the files, and frees nothing', { tags: ['slow'] }, () => {
    const size = () => Number(run("docker inspect -f '{{.Size}}' app"));
    const megabytes = () => Number.parseInt(run('docker run --rm app du -sm /usr'), 10);
    layer('debian:12', `${INSTALL} gcc`);
    const before = size();
    expect(megabytes()).toBeGreaterThan(200);
    layer('debian:12', `${INSTALL} gcc`, 'apt-get purge -y gcc && apt-get autoremove -y');
    expect(size()).toBeGreaterThanOrEqual(before);
    expect(megabytes()).toBeLessThan(10);
  });

  test('autoremove keeps what was named, and what that needs', { tags: ['slow'] }, () => {
    // apt itself recommends ca-certificates, which git brings.
    const both = `${INSTALL} git && apt-get install -y perl && apt-get autopurge -y git`;
    expect(
      error(layer('debian:12', both), layer('debian:12', `${INSTALL} perl ca-certificates`)),
    ).toBeLessThan(0.01);
  });

  test('packages that the image has take no more space', { tags: ['slow'] }, () => {
    expect(layer('python:3.12', 'apt-get update', `${INSTALL} build-essential`)).toBeLessThan(
      5 * MB,
    );
  });

  test(
    'sizes survive save and load, and count on the disk until the container goes',
    { tags: ['slow'] },
    () => {
      const bytes = layer('debian:12', `${INSTALL} make`);
      run('docker save -o app.tar app && docker rmi app && docker builder prune -af');
      run('docker load -i app.tar');
      expect(topLayer('app')).toBe(bytes);
      const used = () => Number(run('df -B1 --output=used / | tail -1'));
      const before = used();
      run(`docker run --name copy app sh -c 'chmod -R go-r /var/lib/apt; cp -r /var/lib/apt /tmp'`);
      expect(error(used() - before, 38 * MB)).toBeLessThan(0.1);
      run('docker rm copy');
      expect(Math.abs(used() - before)).toBeLessThan(MB / 10);
    },
  );
});

test(
  "apk keeps its index without --no-cache, and frees a virtual package's dependencies",
  { tags: ['slow'] },
  () => {
    const lean = layer('alpine', 'apk add --no-cache curl');
    expect(lean).toBeGreaterThan(3 * MB);
    expect(layer('alpine', 'apk add curl') - lean).toBeGreaterThan(2 * MB);
    expect(layer('alpine', 'apk add curl && rm /var/cache/apk/*')).toBe(lean);
    const tools = 'apk add --no-cache -t .build build-base git && apk add --no-cache curl';
    expect(layer('alpine', tools)).toBeGreaterThan(200 * MB);
    expect(error(layer('alpine', `${tools} && apk del .build`), lean)).toBeLessThan(0.01);
  },
);

describe('pip', () => {
  const python = (command: string) => layer('python:3.12-slim', command);

  test.each([
    'pip install --no-cache-dir pandas',
    'PIP_NO_CACHE_DIR=1 python -m pip install pandas',
    'pip install pandas && pip cache purge',
    '--mount=type=cache,target=/root/.cache pip install pandas',
  ])('%s saves the downloads', { tags: ['slow'] }, (command) => {
    expect(error(python('pip install pandas') - python(command), 30 * MB)).toBeLessThan(0.1);
  });

  test('uninstall leaves the dependencies', { tags: ['slow'] }, () => {
    const left = python('pip install --no-cache-dir scipy && pip uninstall -y scipy');
    expect(error(left, python('pip install --no-cache-dir numpy'))).toBeLessThan(0.01);
  });

  test(
    'the first installation also writes the bytecode of pip, unless that is turned off',
    { tags: ['slow'] },
    () => {
      const flask = 'pip install --no-cache-dir flask';
      expect(error(python(flask), 11.5 * MB)).toBeLessThan(0.15);
      expect(error(python(`PYTHONDONTWRITEBYTECODE=1 ${flask}`), 4.6 * MB)).toBeLessThan(0.25);
      expect(layer('python:3.12-slim', 'pip install redis', flask)).toBeLessThan(6 * MB);
    },
  );

  test('a copy from another stage has the size of the packages', { tags: ['slow'] }, () => {
    const copy = 'pip install --target /deps flask\nFROM alpine\nCOPY --from=0 /deps /deps';
    expect(python(copy)).toBeGreaterThan(4 * MB);
  });
});

describe('JavaScript', () => {
  const MANIFEST = `mkdir /app && echo '{"dependencies": {"express": "^4.18.0"}}' > /app/package.json`;
  const node = (command: string) =>
    layer('node:22-alpine', `${MANIFEST} && corepack enable`, command.replace('@', 'cd /app &&'));

  // Real sizes for Express 4: 2.54 MB of modules, and the cache.
  test.each(
    sample(
      [
        ['@ npm install', 5.87],
        ['@ yarn install', 6.47],
        ['@ pnpm install', 5.06],
        ['@ npm install && npm cache clean --force', 2.54],
        ['@ npm install && npm cache clean --force && npm ci', 3.34],
        ['@ npm install --cache /tmp/c && rm -r /tmp/c', 2.54],
        ['--mount=type=cache,target=/root/.npm @ npm install', 2.54],
        ['@ yarn install && yarn cache clean', 2.54],
        ['--mount=type=cache,target=/y @ YARN_CACHE_FOLDER=/y yarn install', 2.54],
      ],
      9,
    ),
  )('%s takes %d MB', (command, megabytes) => {
    expect(error(node(command), megabytes * MB)).toBeLessThan(0.15);
  });

  test('a placeholder has its measured size, or raises a notice', { tags: ['slow'] }, () => {
    expect(node('@ npm install typescript sqlite3')).toBeGreaterThan(25 * MB);
    expect(run('chaos limits')).toContain('the size of sqlite3,');
  });
});

test('docker system df counts packages in images and containers', { tags: ['slow'] }, () => {
  const used = (type: string) => {
    const row = run(`docker system df --format '{{.Type}} {{.Size}}' | grep ${type}`);
    const [, amount, unit] = /([\d.]+)(\w?B)$/.exec(row)!;
    return Number(amount) * 1000 ** ['B', 'kB', 'MB', 'GB'].indexOf(unit!);
  };
  run('docker pull -q alpine');
  const images = used('Images');
  const containers = used('Containers');
  const bytes = layer('alpine', 'apk add --no-cache go');
  expect(bytes).toBeGreaterThan(300 * MB);
  expect(error(used('Images') - images, bytes)).toBeLessThan(0.05);
  run('docker run alpine apk add --no-cache go');
  expect(error(used('Containers') - containers, bytes)).toBeLessThan(0.05);
});

test('an unknown size raises a notice', { tags: ['slow'] }, () => {
  layer('debian:12', `${INSTALL} jq libunheard-of-dev`);
  expect(run('chaos limits')).toContain('the size of libunheard-of-dev,');
});

test('a cache mount keeps its files between builds, until a build with --no-cache uses it', () => {
  const filesAfter = (file: string, id: string, flags = '') => {
    const step = `RUN --mount=type=cache,id=${id},target=/c touch /c/${file} && ls /c > /seen`;
    cluster.writeFile('node1', '/root/app/Dockerfile', `FROM alpine\n${step}\n`, 0o644);
    run(`docker build -q ${flags} -t app /root/app`);
    return run('docker run --rm app cat /seen').split('\n');
  };
  expect(filesAfter('a', 'one')).toEqual(['a']);
  expect(filesAfter('b', 'two', '--no-cache')).toEqual(['b']);
  expect(filesAfter('c', 'one')).toEqual(['a', 'c']);
  expect(filesAfter('d', 'one', '--no-cache')).toEqual(['d']);
});
