/** Programs can be stopped and copied anywhere, however their code is run, and take the time that they should. */
import { expect, test } from 'vitest';
import { Bench } from '../../linux/kernel/harness.ts';
import { sample } from '../../testing/sample.ts';
import { python } from './python.ts';

function start(code: string): Bench {
  const bench = new Bench({ python });
  bench.put('/main.py', code);
  bench.start('python', ['/main.py'], { env: { PYTHONUNBUFFERED: '1' } });
  return bench;
}

const PROGRAMS: Readonly<Record<string, string>> = {
  'a loop over variables of several functions': `
def counter():
    count = 0
    def step(by=1, *more, **named):
        nonlocal count
        count += by + len(more) + len(named)
        return count
    return step
print('made')
step = counter()
for i in range(60000):
    step(i % 3, i, last=i)
print(step())`,
  'a sort by a function of the program': `
h, calls = 1, 0
items = []
for i in range(20000):
    h = h * 16807 % 2147483647
    items.append(h)
print('made')
def key(x):
    global calls
    calls += 1
    return sum(range(x % 50))
items.sort(key=key)
print(calls, items[0], items[-1])`,
  'generators, properties and methods that Python asks for': `
class Number:
    def __init__(self, n): self.n = n
    def __add__(self, other): return Number(self.n + other.n)
    def __eq__(self, other): return self.n == other.n
    @property
    def twice(self): return sum(self.n for _ in range(2))
def numbers(n):
    for i in range(n):
        yield Number(i)
print('made')
total = Number(0)
for each in numbers(40000):
    total = total + each
print(total.twice, total == Number(total.n), [n.n for n in numbers(5)])`,
};

test.each(sample(Object.entries(PROGRAMS), 3))('%s can be copied', (_name, code) => {
  const bench = start(code);
  while (bench.recorder.text === '') bench.run(bench.runtime.now + 100);
  const copies = [260, 780, 2600].map((us) => {
    bench.run(bench.runtime.now + us);
    expect(bench.recorder.text).toBe('made\n');
    return bench.clone();
  });
  bench.run();
  expect(bench.recorder.text).toMatch(/^made\n\S.*\n$/);
  for (const copy of copies) {
    copy.run();
    expect(copy.recorder.text).toBe(bench.recorder.text);
    expect(copy.runtime.now).toBe(bench.runtime.now);
  }
});

test('a program can be copied in the middle of compressed streams', () => {
  const bench = start(`
import bz2, gzip, hashlib, io, lzma, time
modules, files = (gzip, bz2, lzma), [io.BytesIO() for _ in range(3)]
data = b''.join(hashlib.sha512(b'%d' % i).hexdigest().encode() for i in range(20))
reader = gzip.open(io.BytesIO(gzip.compress(data)))
writers = [module.open(file, 'wb') for module, file in zip(modules, files)]
while part := reader.read(128):
    for each in writers: each.write(part)
    writers[0].flush()
    # A checkpoint takes many system calls.
    for _ in range(100): time.sleep(0.001)
for each in writers: each.close()
print([module.decompress(file.getvalue()) == data for module, file in zip(modules, files)])`);
  bench.run(1_800_000);
  expect(bench.recorder.text).toBe('');
  for (const each of [bench, bench.clone()]) {
    each.run();
    expect(each.recorder.text).toBe('[True, True, True]\n');
  }
});

test('a program can be copied while a metaclass makes an object', () => {
  const bench = start(`
import time
class Meta(type):
    def __call__(cls): return super().__call__()
class Slow(metaclass=Meta):
    def __init__(self):
        for _ in range(70): time.sleep(0.001)
for _ in range(30): Slow()
print('made')`);
  bench.run(1_500_000);
  for (const each of [bench, bench.clone()]) {
    each.run();
    expect(each.recorder.text).toBe('made\n');
  }
});

test('a loop takes its time, however quick the machine is', () => {
  const empty = start('pass');
  empty.run();
  const bench = start('s = 0\nfor i in range(100000): s = (s + i * 3) % 1000003');
  bench.run();
  // CPython takes 7 to 10 ms.
  expect((bench.runtime.now - empty.runtime.now) / 1000).toBeCloseTo(18, -1);
});
