/** A machine on which a database server runs, for tests of its clients. */
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { TestMachine } from '../../../docker/engine/testdata/test-machine.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import { majorOf } from '../postgres/data-directory.ts';
import { newCluster } from '../sql/cluster.ts';

const SERVER_UID = 999;

export interface Said {
  readonly out: string;
  readonly err: string;
  readonly code: number | undefined;
}

export class DatabaseMachine {
  private readonly env: Readonly<Record<string, string>>;
  private readonly machine: TestMachine;

  constructor(
    server: string,
    folder: string,
    env: Readonly<Record<string, string>>,
    databases: readonly string[],
    programs: readonly (readonly [string, Program])[] = [],
  ) {
    this.env = env;
    this.machine = new TestMachine('real', programs);
    this.serve(server, folder, ...databases);
  }

  /** Starts a database server on a folder of its own. */
  serve(server: string, folder: string, ...databases: readonly string[]): void {
    const { kernel } = this.machine;
    for (const path of [folder, '/var/run/postgresql', '/var/run/mysqld']) {
      kernel.makeDirectories(path);
      const { inode } = kernel.find(path);
      inode.fs.setAttributes(inode, { uid: SERVER_UID, mode: 0o700 });
    }
    kernel.makeDirectories('/tmp', 0o1777);
    if (server === 'postgres') {
      this.write(`${folder}/PG_VERSION`, majorOf(this.env['PG_VERSION'] ?? '16'));
      this.write(`${folder}/postgresql.conf`, "listen_addresses = '*'\n");
    }
    const role = server === 'postgres' ? 'postgres' : 'root';
    this.write(`${folder}/cluster.json`, JSON.stringify(newCluster(databases, { [role]: '' })));
    this.start(server, [], '', SERVER_UID);
  }

  write(path: string, text: string): void {
    const { kernel } = this.machine;
    const at = path.lastIndexOf('/');
    kernel.makeDirectories(path.slice(0, at) || '/');
    const dir = kernel.find(path.slice(0, at) || '/').inode;
    const name = path.slice(at + 1);
    if (dir.fs.lookup(dir, name)) dir.fs.unlink(dir, name);
    const file = dir.fs.create(dir, name, { type: 'file', mode: 0o666, uid: 0, gid: 0 });
    dir.fs.write(file, 0, encodeUtf8(text));
  }

  run(program: string, args: readonly string[], input = ''): Said {
    const said = this.start(program, args, input);
    return { out: said['1'], err: said['2'], code: said.code };
  }

  start(program: string, args: readonly string[], input = '', uid = 0) {
    const { kernel } = this.machine;
    const said = { '1': '', '2': '', code: undefined as number | undefined };
    const listener = {
      onOutput: (tag: string, data: Uint8Array) =>
        void (said[tag as '1' | '2'] += decodeUtf8(data)),
      onOutputEnd: () => undefined,
      onExit: (_pid: number, status: { readonly exitCode?: number }) =>
        void (said.code = status.exitCode),
    };
    const stdin = kernel.openInput();
    stdin.feed(encodeUtf8(input));
    stdin.end();
    kernel.startProcess({
      program,
      argv: [program, ...args],
      env: this.env,
      uid,
      stdio: [stdin, kernel.openOutput(listener, '1'), kernel.openOutput(listener, '2')],
      listener,
    });
    this.machine.run(200_000);
    return said;
  }
}
