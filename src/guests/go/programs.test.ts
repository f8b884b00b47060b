/** Programs as Go 1.26.3 built and ran them with `go run`: both streams, and how they ended. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8, takeFaults } from '../../lib/base/index.ts';
import type { OutputListener } from '../../linux/kernel/files/outside-pipe.ts';
import { Bench, Outside } from '../../linux/kernel/harness.ts';
import { sample } from '../../testing/sample.ts';
import { goCommand, goProgram } from './index.ts';

interface Case {
  readonly name: string;
  readonly code: string;
  readonly args?: readonly string[];
  readonly stdin?: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}
const read = (name: string) =>
  JSON.parse(
    readFileSync(new URL(`testdata/${name}.json`, import.meta.url), 'utf8'),
  ) as readonly Case[];

/** Addresses of machine code and folders are not ours to know. */
const plain = (text: string) =>
  text
    .replace(/ \+0x[\da-f]+$/gm, '')
    .replace(/ addr=0x[\da-f]+ pc=0x[\da-f]+/g, '')
    .replace(/^(Usage of )\S+\/main/gm, '$1main')
    .replace(/^panic\(\{.*\n.*/gm, 'panic')
    .replace(/^\t\S*\/(main\.go:\d+)/gm, '\t$1');

const PROGRAMS = sample(read('programs'), 3);

test.each(PROGRAMS)('$name', ({ code, args = [], stdin, stdout, stderr, exit }) => {
  const bench = new Bench({ go: goCommand, 'go-program': goProgram }, 4, new Outside(), true);
  bench.kernel.makeDirectories('/app');
  bench.put('/app/main.go', code);
  bench.put('/etc/hosts', '127.0.0.1 localhost\n');
  const written: Record<string, string> = { stdout: '', stderr: '' };
  const listener: OutputListener = {
    onOutput: (stream, data) => void (written[stream] += decodeUtf8(data)),
    onOutputEnd: () => undefined,
  };
  const output = (stream: string) => bench.kernel.openOutput(listener, stream);
  const input = bench.kernel.openInput();
  input.feed(encodeUtf8(stdin ?? ''));
  input.end();
  const pid = bench.start('go', ['run', 'main.go', ...args], {
    cwd: '/app',
    env: { HOME: '/root', PATH: '/bin', GOLANG_VERSION: '1.26.3' },
    stdio: [input, output('stdout'), output('stderr')],
  });
  bench.run(600e6);
  expect(takeFaults().count).toBe(0);
  expect([written['stdout'], plain(written['stderr']!)]).toEqual([stdout, plain(stderr)]);
  expect(bench.exitOf(pid)).toEqual({ exitCode: exit });
});

/** Times differ. */
const untimed = (text: string) => text.replace(/\d+\.\d+s/g, '0.00s');

const tests = JSON.parse(readFileSync(new URL('testdata/tests.json', import.meta.url), 'utf8')) as {
  readonly files: Readonly<Record<string, string>>;
  readonly runs: readonly {
    readonly args: readonly string[];
    readonly says: string;
    readonly exit: number;
  }[];
};

test.each(tests.runs)('go $args', ({ args, says, exit }) => {
  const bench = new Bench({ go: goCommand, 'go-program': goProgram });
  bench.kernel.makeDirectories('/app');
  for (const [name, text] of Object.entries(tests.files)) bench.put(`/app/${name}`, text);
  const env = { HOME: '/root', PATH: '/bin', GOLANG_VERSION: '1.26.3' };
  const pid = bench.start('go', args, { cwd: '/app', env });
  bench.run(600e6);
  expect(untimed(bench.recorder.text)).toBe(says);
  expect(bench.exitOf(pid)).toEqual({ exitCode: exit });
});

/** Goroutines, channels and timers are plain data: a copy of the machine goes on like the machine itself. */
test('a clone goes on alike in the middle of a program', () => {
  const code = `package main

import (
	"fmt"
	"time"
)

func main() {
	ticks := time.NewTicker(100 * time.Millisecond)
	numbers := make(chan int)
	go func() {
		for i := 0; ; i++ {
			numbers <- i * i
		}
	}()
	seen := map[int]bool{}
	for i := 0; i < 2000; i++ {
		seen[<-numbers] = true
		if i%100 == 0 {
			<-ticks.C
			fmt.Println(i, len(seen))
		}
	}
}
`;
  const bench = new Bench({ go: goCommand, 'go-program': goProgram });
  bench.kernel.makeDirectories('/app');
  bench.put('/app/main.go', code);
  bench.start('go', ['run', 'main.go'], { cwd: '/app', env: { PATH: '/bin' } });
  bench.run(1_050_000);
  const copy = bench.clone();
  const before = bench.recorder.text;
  expect(before).toContain('900 901');
  expect(before).not.toContain('1200');
  bench.run(60e6);
  copy.run(60e6);
  expect(bench.recorder.text).toContain('1900 1901');
  expect(copy.recorder.text).toBe(bench.recorder.text);
});

/** Builds a program and starts it. */
function started(code: string) {
  const bench = new Bench({ go: goCommand, 'go-program': goProgram }, 4, new Outside(), true);
  bench.put('/root/main.go', `package main\n${code}`);
  const options = { cwd: '/root', env: { PATH: '/bin', GOLANG_VERSION: '1.26.3' } };
  bench.start('go', ['build', '-o', '/bin/app', 'main.go'], options);
  bench.run();
  return { bench, process: bench.kernel.process(bench.start('app'))! };
}

test('a server trims its journal while requests always overlap', { tags: ['slow'] }, () => {
  const code = `import ("fmt"; "net/http"; "time")
func main() {
  go http.ListenAndServe(":80", http.HandlerFunc(func(http.ResponseWriter, *http.Request) { time.Sleep(time.Second) }))
  for range time.Tick(300 * time.Millisecond) {
    go func() { if _, err := (&http.Client{Timeout: time.Minute}).Get("http://127.0.0.1"); err == nil { fmt.Print(".") } }()
  }
}`;
  const { bench, process } = started(code);
  const lengths = Array.from({ length: 120 }, () => {
    bench.run(bench.runtime.now + 1e6);
    return process.continuation.journalLength;
  });
  expect(bench.recorder.text).toMatch(/^\.{390,}$/);
  expect(Math.max(...lengths.slice(60))).toBeLessThan(1.5 * Math.max(...lengths.slice(0, 60)));
});

test('a mutex holds among goroutines that are preempted', { tags: ['slow'] }, () => {
  const code = `import ("fmt"; "sync")
func main() {
  var m sync.Mutex
  var all sync.WaitGroup
  total := 0
  for n := range 100 {
    for range 2 { all.Go(func() { for range 1500 + n { m.Lock(); total++; m.Unlock() } }) }
    all.Wait()
  }
  fmt.Println(total)
}`;
  const { bench } = started(code);
  bench.run();
  expect(bench.recorder.text).toBe('309900\n');
});

/** What a program prints in a module that asks for a version of Go, built by another. */
function inModule(wanted: string, release: string, body: string): string {
  const bench = new Bench({ go: goCommand, 'go-program': goProgram });
  bench.kernel.makeDirectories('/app');
  bench.put('/app/go.mod', `module app\n\ngo ${wanted}\n`);
  const imports = 'import "fmt"\n\n';
  bench.put('/app/main.go', `package main\n\n${imports}func main() {\n${body}\n}\n`);
  const env = { PATH: '/bin', GOLANG_VERSION: release };
  bench.start('go', ['run', '.'], { cwd: '/app', env });
  bench.run(60e6);
  return bench.recorder.text;
}

test('since 1.22 each round of a loop has its own variables', () => {
  const body = `var all []func()
for i := 0; i < 3; i++ { all = append(all, func() { fmt.Print(i, " ") }) }
for _, s := range []string{"a", "b"} { all = append(all, func() { fmt.Print(s, " ") }) }
for _, f := range all { f() }`;
  expect(inModule('1.21', '1.23.4', body)).toBe('3 3 3 b b ');
  expect(inModule('1.22', '1.23.4', body)).toBe('0 1 2 a b ');
});

test('a module that asks for a newer Go is refused', () => {
  expect(inModule('1.22', '1.21.4', '')).toBe(
    'go: go.mod requires go >= 1.22 (running go 1.21.4; GOTOOLCHAIN=local)\n',
  );
});
