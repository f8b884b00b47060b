/** Runs an example in a container on a simulated node. */
import { encodeUtf8, SECOND_US } from '../../src/lib/base/index.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { steady, type Example } from './example.ts';

const SERVERS: Readonly<Record<string, string>> = {
  postgres: '-e POSTGRES_PASSWORD=secret postgres:16',
  mysql: '-e MYSQL_ROOT_PASSWORD=secret -e MYSQL_DATABASE=test mysql:8',
  mongo: 'mongo:7',
  redis: 'redis:7',
};
const quoted = (text: string) => `'${text.replaceAll("'", `'"'"'`)}'`;

export class Player {
  private readonly cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  private readonly servers = new Set<string>();

  private run(line: string) {
    return this.cluster.exec('node1', `{ ${line}\n} 2>&1`, { timeoutUs: 300 * SECOND_US });
  }

  private must(line: string): void {
    const { exitCode, stdout } = this.run(line);
    if (exitCode !== 0) throw new Error(`${line}: ${stdout}`);
  }

  /** Unpacks an archive of `node_modules` into the parent folder of all Node examples. */
  bring(archive: Uint8Array): void {
    this.cluster.writeFile('node1', '/root/modules.tar', archive, 0o644);
    this.must('tar xf /root/modules.tar -C /root && rm /root/modules.tar');
  }

  /** Returns the output of each of the example's commands. */
  play({ settings, files, commands }: Example): Map<string, string> {
    for (const name of settings.get('needs')?.split(' ') ?? []) {
      if (!this.servers.has(name))
        this.must(`docker run -d --network host ${SERVERS[name]!} && sleep 30`);
      this.servers.add(name);
    }
    this.run('docker rm -f app; rm -rf /root/app');
    for (const [path, text] of files)
      this.cluster.writeFile('node1', `/root/app/${path}`, encodeUtf8(text), 0o644);
    const wanted = settings.get('pip');
    const image = settings.get('image') ?? (wanted === undefined ? 'node:20' : 'python:3.12');
    const mounts = '-v /root/app:/app -v /root/node_modules:/node_modules';
    this.must(
      `docker run -d --name app --network host -e SERVERS=127.0.0.1 -e PYTHONUNBUFFERED=1 ${mounts} -w /app ${image} sleep 100000`,
    );
    if (wanted !== undefined) this.must(`docker exec app pip install ${wanted}`);
    return new Map(
      [...commands.keys()].map((line) => {
        const { stdout, exitCode } = this.run(
          `docker exec app sh -c ${quoted(`exec 2>&1; ${line}`)}`,
        );
        return [line, steady(stdout, exitCode)];
      }),
    );
  }
}
