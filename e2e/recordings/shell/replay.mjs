// Replays the recorded script and tool cases on a real shell, to verify that the recordings are reproducible.
//   sudo node replay.mjs --gnu ROOT --busybox ROOT [--dir DIR] [--only REGEX] [--times 2]
// ROOT is a root file system holding the shells and tools (see README.md). Exit 1 on any difference.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const here = path.dirname(fileURLToPath(import.meta.url));
const arg = (name, otherwise) => {
  const at = process.argv.indexOf('--' + name);
  return at < 0 ? otherwise : process.argv[at + 1];
};
const roots = { gnu: arg('gnu'), busybox: arg('busybox') };
const dir = arg('dir', here);
const only = new RegExp(arg('only', '.'));
const fixture = JSON.parse(fs.readFileSync(path.join(here, 'fixture-tools.json'), 'utf8'));
const programs = {
  bash: ['gnu', 'bash'],
  dash: ['gnu', 'dash'],
  'busybox-ash': ['busybox', 'ash'],
  gnu: ['gnu', 'bash'],
  busybox: ['busybox', 'ash'],
};

export function normalise(text) {
  return text
    .replace(/^(?:\/tmp\/)?case\.sh: (?:line )?(\d+): /gm, (_, n) => `$0: line ${n}: `)
    .replaceAll('/tmp/case.sh', '$0')
    .replace(/\b[A-Z][a-z]{2} [ \d]\d \d\d:\d\d(?!:)/g, 'Mon DD HH:MM')
    .replace(
      /^(real|user|sys)(\s+)0m( ?)\d\.(\d+)s/gm,
      (_, k, gap, space, digits) => `${k}${gap}0m${space}0.${'0'.repeat(digits.length)}s`,
    )
    .replace(/^(real|user|sys) 0\.\d\d$/gm, '$1 0.00')
    .replace(/^Access: \d{4}-\S+ \S+/gm, 'Access: DATE TIME')
    .replace(/BusyBox v([0-9.]+) \([^)]*\)/g, 'BusyBox v$1 (DATE)')
    .replace(
      /^(\$0: line \d+:)\s+\d+ ((?:Terminated|Killed|Hangup|Aborted|Segmentation|Interrupt|Done|User|Broken|Alarm|Quit|Stopped|Running)\b)/gm,
      '$1 PID $2',
    );
}

function place(base, files) {
  for (const [name, value] of Object.entries(files)) {
    const full = path.join(base, name);
    const entry = typeof value === 'string' ? { content: value } : (value ?? {});
    if (name.endsWith('/')) {
      fs.mkdirSync(full, { recursive: true });
      continue;
    }
    fs.mkdirSync(path.dirname(full), { recursive: true });
    if (entry.link) {
      fs.symlinkSync(entry.link, full);
      continue;
    }
    fs.writeFileSync(full, entry.base64 ? Buffer.from(entry.base64, 'base64') : entry.content);
    if (entry.mode) fs.chmodSync(full, parseInt(entry.mode, 8));
  }
  const walk = (at) => {
    for (const e of fs.readdirSync(at, { withFileTypes: true })) {
      const full = path.join(at, e.name);
      if (e.isDirectory()) walk(full);
      else {
        const time = files[path.relative(base, full)]?.mtime ?? fixture.mtimeDefault;
        fs.lutimesSync(full, time, time);
      }
    }
    fs.utimesSync(at, fixture.mtimeDefault, fixture.mtimeDefault);
  };
  walk(base);
}

function run(c, who) {
  const [rootName, program] = programs[who];
  const work = fs.mkdtempSync(path.join(os.tmpdir(), 'replay-'));
  fs.mkdirSync(work + '/tmp/x', { recursive: true });
  fs.mkdirSync(work + '/root');
  fs.chmodSync(work + '/tmp', 0o1777);
  place(work + '/tmp/x', c.fixture ? fixture.files : c.files);
  fs.writeFileSync(work + '/tmp/case.sh', c.script);
  const words = [
    '-m',
    '-p',
    '-f',
    '-u',
    '-n',
    '-i',
    '--kill-child',
    'sh',
    path.join(here, 'sandbox.sh'),
    roots[rootName],
    work,
    program,
    '/tmp/case.sh',
  ];
  return new Promise((done) => {
    // Use bash's process substitution to give the case pipes. Node.js would give it sockets, which can't be
    // opened through /dev/stdout.
    const pipes = ['-c', 'exec "$@" < <(cat) > >(cat) 2> >(cat >&2)', 'bash', 'unshare', ...words];
    const child = execFile(
      'bash',
      pipes,
      { env: { ...process.env, CASE_TSH: program }, timeout: 10000, maxBuffer: 1 << 26 },
      (error, stdout, stderr) => {
        fs.rmSync(work, { recursive: true, force: true });
        done({
          stdout: normalise(stdout),
          stderr: normalise(stderr),
          exit: error ? error.code : 0,
        });
      },
    );
    child.stdin.on('error', () => {});
    child.stdin.end(c.stdin);
  });
}

const cases = fs
  .readdirSync(dir)
  .filter((f) => /^(script|tool)-.*\.json$/.test(f) && only.test(f))
  .flatMap((f) => JSON.parse(fs.readFileSync(path.join(dir, f), 'utf8')));
const jobs = cases.flatMap((c) =>
  (c.shell ?? c.tools).filter((who) => roots[programs[who][0]]).map((who) => [c, who]),
);
let failed = 0;
for (let time = 1; time <= Number(arg('times', '1')); time++) {
  let next = 0;
  const worker = async () => {
    while (next < jobs.length) {
      const [c, who] = jobs[next++];
      const got = await run(c, who);
      const wrong = ['stdout', 'stderr', 'exit'].filter((k) => got[k] !== c[k]);
      if (!wrong.length) continue;
      failed++;
      for (const k of wrong)
        console.log(
          `${c.name} ${who} ${k}: expected ${JSON.stringify(c[k])} got ${JSON.stringify(got[k])}`,
        );
    }
  };
  await Promise.all([1, 2, 3, 4].map(worker));
  console.log(
    `time ${time}: ${jobs.length} runs of ${cases.length} records, ${failed} differences so far`,
  );
}
process.exit(failed ? 1 : 0);
