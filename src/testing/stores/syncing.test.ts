/** Tests every way to sync a file that the languages offer, in a volume and in a container's own layer. */
import { expect, it } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';

const PYTHON = `import os, shelve, sqlite3, subprocess
def put(name, then=None, **options):
    with open(name, "w", **options) as file:
        file.write("data")
        if then: file.flush(); then(file)
put("kept-os-sync", lambda _: os.sync())
put("kept-sync-command", lambda _: subprocess.run(["sync"]))
put("kept-fsync", os.fsync)
put("kept-fdatasync", lambda file: os.fdatasync(file.fileno()))
put("kept-opener", opener=lambda path, flags: os.open(path, flags | os.O_SYNC))
put("kept-reopened"); os.fsync(os.open("kept-reopened", os.O_RDONLY))
put("new", os.fsync); os.replace("new", "kept-renamed"); os.fsync(os.open(".", os.O_RDONLY))
os.write(os.open("kept-flag", os.O_WRONLY | os.O_CREAT | os.O_DSYNC), b"data")
db = sqlite3.connect("kept-sqlite"); db.execute("create table data (a)"); db.commit()
with shelve.open("kept-shelf") as shelf: shelf["data"] = "data"
put("lost-closed")
os.write(os.open("lost-descriptor", os.O_WRONLY | os.O_CREAT), b"data")
`;

const NODE = `const fs = require('fs');
const put = (name, flags, then) => { const fd = fs.openSync(name, flags); fs.writeSync(fd, 'data'); then?.(fd); };
const { O_WRONLY, O_CREAT, O_DSYNC } = fs.constants;
put('kept-fsync', 'w', fs.fsyncSync);
put('kept-fdatasync', 'w', (fd) => fs.fdatasync(fd, () => {}));
put('kept-letters', 'as');
put('kept-flag', O_WRONLY | O_CREAT | O_DSYNC);
fs.writeFileSync('kept-flush', 'data', { flush: true });
fs.promises.appendFile('kept-append', 'data', { flush: true });
fs.createWriteStream('kept-stream', { flush: true }).end('data');
for (const name of ['kept-handle', 'lost-handle'])
  fs.promises.open(name, 'w').then(async (file) => {
    await file.writeFile('da');
    await file.write('ta');
    if (name === 'kept-handle') await file.sync();
    await file.close();
  });
fs.writeFileSync('lost-closed', 'data');
fs.createWriteStream('lost-stream').end('data');
`;

const GO = `package main
import ("os"; "syscall")
func put(name string, flags int) *os.File {
	file, _ := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|flags, 0o644)
	file.WriteString("data")
	return file
}
func main() {
	put("kept-sync", 0).Sync()
	put("kept-flag", os.O_SYNC)
	syscall.Fdatasync(int(put("kept-fdatasync", 0).Fd()))
	os.WriteFile("lost-closed", []byte("data"), 0o644)
}
`;

const SHELL = 'echo data >kept-shell';

/** The names of the program's files, and of those that still hold their data after a power cut. */
function filesOf(command: string, source: string, flags: string, losesWrites = true) {
  const cluster = new InlineCluster({ nodes: 1 });
  const path = command.split(' ').at(-1)!;
  cluster.writeFile('node1', `/root${path}`, source);
  const run = (line: string) => {
    const { exitCode, stdout, stderr } = cluster.exec('node1', line);
    expect(exitCode, stderr).toBe(0);
    return stdout.trim().split('\n');
  };
  run(`docker run --name app -v /root${path}:${path} -w /data ${flags} ${command}`);
  cluster.chaos('crash node1');
  if (losesWrites) cluster.loseUnsynced('node1');
  cluster.chaos('start node1');
  cluster.runFor(5 * SECOND_US);
  return { all: run('docker cp app:/data . && ls data'), kept: run('cd data && grep -l data *') };
}

const RUN_PYTHON = 'python:3.12-slim python /main.py';
const RUN_NODE = 'node:22-alpine node /main.js';

it.each([
  ['Python', RUN_PYTHON, PYTHON, '-v data:/data', 13],
  ['Python without a volume', RUN_PYTHON, PYTHON, '', 13],
  ['Node', RUN_NODE, NODE, '-v data:/data', 11],
  ['Go', 'golang:1.23-alpine go run /main.go', GO, '-v data:/data', 4],
])(
  '%s loses only what it has not synced',
  { tags: ['slow'] },
  (_, command, source, flags, count) => {
    const { all, kept } = filesOf(command, source, flags);
    expect(all).toHaveLength(count);
    expect(kept).toEqual(all.filter((name) => name.startsWith('kept-')));
  },
);

it('a plain crash loses nothing', { tags: ['slow'] }, () => {
  const { all, kept } = filesOf(RUN_NODE, NODE, '', false);
  expect(kept).toEqual(all);
});

it('other programs lose nothing', () => {
  expect(filesOf('alpine sh /main.sh', SHELL, '').kept).toEqual(['kept-shell']);
});
