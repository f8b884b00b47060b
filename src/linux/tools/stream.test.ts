/** Tools on input of several chunks, which also replays them as clones, and on endless input. */
import { expect, test } from 'vitest';
import { SECOND_US, type Runtime } from '../../lib/base/index.ts';
import { sample } from '../../testing/sample.ts';
import { runShell, startShell } from '../shell/testdata/machine.ts';

const FILES = { '/tmp/f': Array.from({ length: 30_000 }, (_, i) => `${i + 1}\n`).join('') };

/** A command that makes `./NAME` run a program that the test's node doesn't have. */
const installing = (name: string) => `echo '#!drydock ${name}' >${name}; chmod +x ${name}`;

/** The local header of a stored file of almost 4 GiB in a zip archive. */
const ZIP_HEADER = `504b03040a0000000000${'00'.repeat(8)}feffffff000000000100000066`;

function runUntil(runtime: Runtime, second: number): void {
  while (runtime.nextAt() < second * SECOND_US) {
    runtime.now = runtime.nextAt();
    runtime.fireOne();
  }
}

/** The answers are those of Debian 12's programs. */
const ANSWERS: readonly (readonly [script: string, answer: string])[] = [
  [
    `awk '/^9$/,/^29999$/ { n += $1; a[NR % 3]++ } NR % 14000 == 0 { print >"g" } END { print n, a[1], $0 }' f; cat g`,
    '449984964 9997 30000\n14000\n28000\n',
  ],
  [
    'md5sum f; sha512sum <f | cut -c-16; cksum f; sum f; sum -s f; wc f; wc -L f',
    '0a61f0919f546ce04fc119b028b88a2e  f\n0390756193453f6b\n3957459851 168894 f\n26170   165 f\n390 330 f\n 30000  30000 168894 f\n5 f\n',
  ],
  [
    'tr -s 0-9 x <f | uniq -c; cut -c-2 f | uniq | nl | tail -n 1; fold -w 3 f | cksum; base64 f | cksum',
    '  30000 x\n   300\t30\n1392827580 197895\n646812518 228156\n',
  ],
  [
    'grep -n -B1 -A1 9999 f; grep -c 7 f; grep -c ^1 f | head -1; grep ^12$ f; echo $?',
    '9998-9998\n9999:9999\n10000-10000\n--\n19998-19998\n19999:19999\n20000-20000\n--\n29998-29998\n29999:29999\n30000-30000\n10317\n11111\n12\n0\n',
  ],
  ["sed -n '/^2$/h;/^100$/,/^29000$/{/^28999/{s//x/p;=}};${x;p}' f f", 'x\n28999\nx\n58999\n2\n'],
  [
    'tail -n 20000 f | cksum; tail -c 70000 f | cksum; tail -n +29999 f; head -n -20000 f | cksum; head -n 25000 f | cksum',
    '270790692 120000\n196904932 70000\n29999\n30000\n1588019829 48894\n3452489770 138894\n',
  ],
  [
    'od -An -c -j 65530 -N 12 f; head -c 70001 f | od -w1000 -tx8 | cksum; head -c 140000 /dev/zero | od; od -An -N4 /dev/urandom | wc -w',
    '   3  \\n   1   2   7   7   4  \\n   1   2   7   7\n2672650162 149343\n0000000 000000 000000 000000 000000 000000 000000 000000 000000\n*\n0421340\n2\n',
  ],
  [
    "sed s/^29000/x/ f | cmp f - | tr -dc '0-9 \\n' | tr -s ' '; head -c 100000 f | cmp - f; cat f | cmp f; echo $?",
    ' 162889 29000\ncmp: EOF on - after byte 100000, in line 18518\n0\n',
  ],
  [
    'cat f f f f f f f >g; cksum <g; gzip -1 <g | gunzip | cksum',
    '543492534 1182258\n543492534 1182258\n',
  ],
  [
    'paste f - - <f | cksum; paste -sd,: f | cksum; sort f >s; sed 1~3d s >t; comm s t | cksum; join -a1 s t | cksum',
    '417318909 367788\n2302865523 168894\n3967322205 208894\n1807437039 168894\n',
  ],
  [
    "split -l 14000 f; split -b 70000 f y; wc -c x?? y?? | xargs; sed 's/0/\\t/' f | expand | unexpand -a | cksum; pr -t -2 f | wc -l; pr </dev/null",
    '72894 xaa 84000 xab 12000 xac 70000 yaa 70000 yab 28894 yac 337788 total\n4035621204 168894\n15000\n',
  ],
  [
    'base64 f | base64 -d | cksum; base32 f | base32 -d | cksum; xxd -p f | xxd -r -p | cksum; printf YQ==Yg==YW | base64 -d',
    '3957459851 168894\n3957459851 168894\n3957459851 168894\nababase64: invalid input\n',
  ],
  [
    "jq -c '[.]' f | jq . | jq -r '.[0]' | cksum; sed '29000s/.*/x/' f | jq 'select(. == 28999)' >g; cat g; jq -n '[inputs] | add' <f",
    '3957459851 168894\nparse error: Invalid numeric literal at line 29001, column 0\n28999\n450015000\n',
  ],
  [
    "jq -n 'reduce inputs as $x (0; . + $x)' f f; jq -n 'limit(25000; foreach inputs as $x (0; . + $x))' f | tail -n 1; jq -n '(inputs | select(. == 3)) // 5' f; jq -nc 'inputs | [., input]' f | cksum; jq -nc '[range(0, 1; 2, 3)]'",
    '900030000\n312512500\n3\n1488623549 198894\n[0,1,0,1,2,1,1,2]\n',
  ],
  [
    "xargs -n 14000 <f | wc; echo a,b | xargs -d, -n1 echo -; printf 'a\\\\\\nb c\\n' | xargs -n1; echo 'a \"b' | xargs 2>&1 | cut -c-29",
    '      3   30000  168894\n- a\n- b\n\na\nb\nc\nxargs: unmatched double quote\na\n',
  ],
  [
    'mkdir -p d/e; cp f d; cp f d/e/g; tar czf a d; tar xzOf a d/e | cksum; tar cf b d/f; tar rf b d/e; rm -r d; tar xvf b; cmp f d/e/g; head -c 100000 b | tar t 2>&1 | uniq; tar cf d/c d/f d/c',
    '3957459851 168894\nd/f\nd/e/\nd/e/g\nd/f\ntar: Unexpected EOF in archive\ntar: Error is not recoverable: exiting now\ntar: d/c: file is the archive; not dumped\n',
  ],
  [
    'gzip -k f; cat f.gz f.gz | gunzip | cksum; head -c 9000 f.gz >g.gz; gunzip g.gz; ls g*; (head -c -8 f.gz; printf 1234; tail -c 4 f.gz) | gzip -t; zcat -f f | cksum',
    '1676395072 337788\n\ngzip: g.gz: unexpected end of file\ng.gz\n\ngzip: stdin: invalid compressed data--crc error\n3957459851 168894\n',
  ],
  [
    'tac f | cksum; tac -b f | cksum; tac -s 99 f | cksum; shuf -n 20000 f | sort -u | wc -l; install -m 640 f g; cmp f g; stat -c %a g',
    '4229264968 168894\n1978802486 168894\n3519731488 168894\n20000\n640\n',
  ],
  [
    `${installing('perl')}; cp f g; sed -i.bak 's/1/x/;$d' f; ./perl -pi -e 's/1/x/' g; cksum f f.bak g; ls`,
    '2211156568 168888 f\n3957459851 168894 f.bak\n1123399573 168894 g\nf\nf.bak\ng\nperl\n',
  ],
  [
    `${installing('zip')}; cat f f f f f f f >g; ./zip -q a g f; ./zip -q0 a f; unzip -p a | cksum; unzip -q a -d d; cmp g d/g; cat g | ./zip -q | cat >b.zip; unzip -p b | cksum; ./zip -q b - <f; unzip -p b | cksum`,
    '963443694 1351152\n543492534 1182258\n3957459851 168894\n',
  ],
  [
    `${installing('zip')}; mkdir d; split -l 300 f d/; ./zip -qrm a d -x d/aa; ./zip -qd a 'd/b*'; unzip -q a; cat d/* | cksum; unzip -tq a`,
    '3401186565 124293\nNo errors detected in compressed data of a.zip.\n',
  ],
];

test.each(sample(ANSWERS, 5))('%s', (script, answer) => {
  expect(runShell('bash', ['-c', script], FILES).text).toBe(answer);
});

test("BusyBox's xz, bzip2 and cpio read what they write", () => {
  const script = `xz <f >x; cat x x | unxz | cksum; bzip2 -1 <f >b; cat b b | bunzip2 | cksum
    mkdir d; echo f | cpio -o -H newc | (cd d; cpio -i); cmp f d/f`;
  expect(runShell('ash', ['-c', script], FILES).text).toBe(
    '1676395072 337788\n1676395072 337788\n331 blocks\n331 blocks\n',
  );
});

test.each([
  ['(echo 1; sleep 60) | xargs -n1 echo', '1\n'],
  ['(echo 1; sleep 60) | timeout 9 cat 2>&-', '1\n'],
  ['(echo [1]; sleep 60) | jq -c --unbuffered .', '[1]\n'],
  ["seq 3 | xargs -P3 -I{} sh -c 'sleep $((4 - {})); echo {}'; sleep 60", '3\n2\n1\n'],
])('%s answers within four seconds', (script, answer) => {
  const { kernel, listener } = startShell('bash', ['-c', script]);
  runUntil(kernel.runtime, 4);
  expect(listener).toMatchObject({ text: answer, exit: undefined });
});

const ENDLESS = [
  'md5sum /dev/urandom',
  'cat /dev/urandom | gzip',
  'bzip2 </dev/urandom',
  'xz </dev/urandom',
  'cksum /dev/zero',
  'wc /dev/zero',
  'base64 /dev/urandom',
  'od /dev/urandom',
  'xxd /dev/zero',
  'cmp /dev/zero /dev/zero',
  'tr a b </dev/urandom',
  'fold /dev/zero',
  'grep -a x /dev/urandom',
  'sed s/a/b/ /dev/urandom',
  'yes | grep n',
  'yes | sed s/y/n/',
  'yes | awk "{ n++ }"',
  'strings /dev/urandom',
  'yes | cut -c1',
  'yes | uniq',
  'yes | tail',
  'yes | head -n 9999999999',
  'yes | paste - -',
  'yes | expand',
  'base64 /dev/zero | base64 -d',
  'base32 /dev/zero',
  'yes 61 | xxd -r -p',
  'yes | dos2unix',
  'yes | less',
  "yes 1 | jq -n 'reduce inputs as $x (0; . + $x)'",
  `${installing('zip')}; ./zip -q </dev/urandom`,
  `echo ${ZIP_HEADER} | xxd -r -p >h; cat h /dev/urandom | unzip -p -`,
  `${installing('shuf')}; yes | ./shuf -n 1`,
];

/** Checks that a script runs on in constant memory, and returns what it has used at two times. */
function runEndless(script: string, seconds: readonly number[]) {
  const shell = script.includes('jq') ? 'bash' : 'ash';
  const { kernel, listener } = startShell(shell, ['-c', `${script} >/dev/null`]);
  const { runtime, rootCgroup } = kernel;
  const [early, late] = seconds.map((second) => {
    runUntil(runtime, second);
    const processes = [...kernel.namespaces.pid.processes.values()];
    const journal = Math.max(...processes.map(({ continuation }) => continuation.journalLength));
    return { cpuUs: rootCgroup.cpuUs, calls: kernel.scheduler.callsDone, journal };
  });
  expect(listener).toMatchObject({ text: '', exit: undefined });
  expect(rootCgroup.memoryBytes).toBeLessThan(4 << 20);
  expect(late!.journal).toBeLessThan(500);
  return { cpuUs: late!.cpuUs - early!.cpuUs, calls: late!.calls - early!.calls };
}

test.each(sample(ENDLESS, 20))('%s keeps a CPU busy, in constant memory', (script) => {
  const { cpuUs, calls } = runEndless(script, [6, 16]);
  expect(cpuUs).toBeGreaterThan(9 * SECOND_US);
  expect(calls).toBeLessThan(3000);
});

/** Each of these programs blocks or reads a file, so none is slowed down as a busy loop. */
const PAUSING = [
  'truncate -s 1000G f; tar c f | tar xO',
  'truncate -s 3G f; echo f | cpio -o | cpio -t',
  'gzip -1 </dev/urandom | gunzip',
];

test.each(PAUSING)('%s keeps its speed, in constant memory', { tags: ['slow'] }, (script) => {
  expect(runEndless(script, [3, 4]).calls).toBeGreaterThan(1000);
});
