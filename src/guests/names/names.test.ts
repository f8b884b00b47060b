/** Tests that a name which the real image has either exists or raises a notice, and that no other name does. */
import { describe, expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { RandomStream } from '../../lib/base/index.ts';
import { sample } from '../../testing/sample.ts';
import { names as LISTS } from '../parts/names.ts';
import { isSimulatedFunction } from '../servers/sql/compile-call.ts';
import { namesOf, presenceIn, type Runtime } from './name-list.ts';

type Name = readonly [owner: string, name: string];

/** 200 of a version's names. */
function drawn(runtime: Runtime, version: string, isWanted = (_owner: string) => true): Name[] {
  const list = LISTS[runtime];
  const all = Object.keys(list.owners)
    .filter(isWanted)
    .flatMap((owner) =>
      namesOf(list, owner)
        .filter((each) => presenceIn(list, version, each) === 'present')
        .map(({ name }): Name => [owner, name]),
    );
  const random = new RandomStream(152, runtime);
  return sample(
    Array.from({ length: 200 }, () => all.splice(random.below(all.length), 1)[0]!),
    5,
  );
}

/** Runs a script that prints `has NAME` or, after failing on it, `failed NAME`, for each of `count` names. */
function expectNotices(cluster: InlineCluster, command: string, count: number): void {
  const { stdout } = cluster.exec('node1', `${command} 2>&1`);
  const lines = [...stdout.matchAll(/^(has|failed) (\S+)$/gm)];
  expect(lines, stdout.slice(-500)).toHaveLength(count);
  const subjects = cluster.notices().map(({ subject }) => subject.toLowerCase());
  const failed = lines
    .filter(([, word]) => word === 'failed')
    .map(([, , name]) => name!.toLowerCase());
  expect(failed.length).toBeGreaterThan(0);
  expect(failed.filter((name) => !subjects.some((subject) => subject.endsWith(name)))).toEqual([]);
}

const start = () => new InlineCluster({ nodes: 1, engineVersion: '29.7.2' });

function runScript(image: string, program: string, text: string, count: number): void {
  const cluster = start();
  cluster.writeFile('node1', '/root/script', text);
  expectNotices(cluster, `docker run -q -v /root:/app ${image} ${program} /app/script`, count);
}

describe('a name that the real image has exists, or raises a notice', { timeout: 60_000 }, () => {
  test('Node.js', () => {
    const owners = Object.keys(LISTS.node.owners);
    const modules = namesOf(LISTS.node, 'modules').map(({ name }) => name);
    /** A prototype's class is a global or an export. */
    const pathOf = (owner: string) => {
      const [, type] = /^(\w+)\.prototype$/.exec(owner) ?? [];
      if (!type || owners.includes(type)) return owner;
      const home = modules.find((each) =>
        namesOf(LISTS.node, each).some(({ name }) => name === type),
      );
      return home && `${home}.${owner}`;
    };
    const paths = drawn('node', '26', (owner) => owner !== 'options' && !!pathOf(owner)).map(
      ([owner, name]) => {
        const [first, ...rest] =
          owner === 'modules' ? [name] : [...pathOf(owner)!.split('.'), name];
        const module = modules.find(
          (each) => each.replace('node:', '') === first!.replace('node:', ''),
        );
        return module ? [module, ...rest] : ['', first, ...rest];
      },
    );
    const script = `for (const [module, ...keys] of ${JSON.stringify(paths)}) {
      let name = module;
      try {
        let value = module ? require(module) : globalThis;
        for (const [i, key] of keys.entries()) {
          const owner = value;
          name = key;
          if (i === keys.length - 1 && key in owner) break;
          if ((value = owner[key]) === undefined) owner[key]();
        }
        console.log('has', name);
      } catch { console.log('failed', name) }
    }`;
    runScript('node:26-slim', 'node', script, paths.length);
  });

  test('the options of Node.js', () => {
    const options = drawn('node', '26', (owner) => owner === 'options').filter(
      (_, i) => i % 4 === 0,
    );
    const script = `for name in ${options.map(([, name]) => name).join(' ')}; do
      node --$name -e 1 2>&1 | grep -qE 'bad option|not simulated' && echo failed $name || echo has $name
    done`;
    runScript('node:26-slim', 'sh', script, options.length);
  });

  test('Python', () => {
    const modules = namesOf(LISTS.python, 'modules').map(({ name }) => name);
    const isReachable = (owner: string) =>
      !/^builtins\.(dict_|generator|frame|code)|\._|\.R?Lock$/.test(owner);
    const paths = drawn('python', '3.14', isReachable).map(([owner, name]) => {
      if (owner === 'modules') return [name];
      const isModule = modules.includes(owner);
      return isModule
        ? [owner, name]
        : [owner.replace(/\.\w+$/, ''), owner.replace(/.*\./, ''), name];
    });
    const script = `import importlib
for module, *keys in ${JSON.stringify(paths)}:
    name = module
    try:
        value = importlib.import_module(module)
        for name in keys:
            value = getattr(value, name)
        print("has", name)
    except Exception as error:
        print("failed", getattr(error, "name", None) or name)
`;
    runScript('python:3.14-slim', 'python', script, paths.length);
  });

  test('PHP', () => {
    const loaded =
      /^(core|curl|date|dom|hash|json|mbstring|openssl|pcre|pdo|reflection|spl|standard|zlib)$/;
    const names = drawn('php', '8.4', (owner) => loaded.test(owner)).map(([, name]) => name);
    const script = `<?php foreach (json_decode('${JSON.stringify(names).replaceAll('\\', '\\\\')}') as $name) try {
      if (str_ends_with($name, '()')) { $f = substr($name, 0, -2); function_exists($f) || $f(); }
      elseif (strtolower($name) === $name) class_exists($name) || new $name();
      else constant($name);
      echo "has $name\\n";
    } catch (Error $error) { echo "failed $name\\n"; }`;
    runScript('php:8.4-cli', 'php', script, names.length);
  });

  test('PostgreSQL', () => {
    const names = drawn('postgres', '18', (owner) => owner === 'pg_catalog').map(
      ([, name]) => name,
    );
    const cluster = start();
    cluster.exec('node1', 'docker run -d --name db -e POSTGRES_PASSWORD=x postgres:18; sleep 10');
    cluster.writeFile(
      'node1',
      '/root/script',
      names.map((name) => `select "${name}"();\n`).join(''),
    );
    const { stdout } = cluster.exec(
      'node1',
      'docker exec -i db psql -U postgres < /root/script 2>&1',
    );
    const subjects = cluster.notices().map(({ subject }) => subject);
    const lacked = names.filter((name) => !isSimulatedFunction(name, 'postgres'));
    expect(lacked.length).toBeGreaterThan(0);
    expect(subjects, stdout.slice(0, 500)).toEqual(lacked.map((name) => `${name}()`));
  });
});
