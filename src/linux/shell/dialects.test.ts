/** Differences between bash, dash and BusyBox ash: each script with the results of the three real shells. */
import { expect, test } from 'vitest';
import { runShell } from './testdata/machine.ts';

function run(shell: 'bash' | 'dash' | 'ash', script: string): string {
  const { text, exit } = runShell(shell, ['s'], { '/tmp/s': script });
  return text + (exit ? `[${exit}]` : '');
}

/** A script, then the output (stdout and stderr) and exit code of bash, dash and ash. */
const CASES: readonly (readonly [string, string, string, string])[] = [
  ['x=1; x+=2; echo $x', '12\n', 's: 1: x+=2: not found\n1\n', 's: line 1: x+=2: not found\n1\n'],
  ['echo $((1 || (x=5))) $x', '1\n', '1\n', '1 5\n'],
  ['echo $((2**3))', '8\n', 's: 1: arithmetic expression: expecting primary: "2**3"\n[2]', '8\n'],
  ['f() { local x; echo "[$x]"; }; x=9; f', '[]\n', '[9]\n', '[]\n'],
  [
    "eval 'nosuch'",
    's: line 1: nosuch: command not found\n[127]',
    's: 1: eval: nosuch: not found\n[127]',
    's: eval: line 1: nosuch: not found\n[127]',
  ],
  [
    '[ a = ]; echo $?',
    's: line 1: [: a: unary operator expected\n2\n',
    's: 1: [: =: argument expected\n2\n',
    'ash: =: argument expected\n2\n',
  ],
  [
    'f() { local -a x=(1 2); }; f',
    '',
    's: 1: Syntax error: "(" unexpected (expecting "}")\n[2]',
    's: line 1: syntax error: unexpected "(" (expecting "}")\n[2]',
  ],
  [
    "printf '%d\\n' x; echo $?",
    's: line 1: printf: x: invalid number\n0\n1\n',
    's: 1: printf: x: expected numeric value\n0\n1\n',
    "ash: invalid number 'x'\n0\n1\n",
  ],
  [
    'trap "echo it\'s" TERM; trap',
    "trap -- 'echo it'\\''s' SIGTERM\n",
    "trap -- 'echo it'\"'\"'s' TERM\n",
    "trap -- 'echo it'\"'\"'s' TERM\n",
  ],
  [
    '! ! true; echo $?',
    '0\n',
    's: 1: Syntax error: "!" unexpected\n[2]',
    's: line 1: syntax error: unexpected "!"\n[2]',
  ],
];

test('infinite recursion kills the shell, not the node', () => {
  const forever = 'f() { if :; then f; fi; }; f';
  expect(run('dash', forever)).toBe('s: 1: Maximum function recursion depth (1000) reached\n[2]');
  const outer = `bash -c '${forever}'; echo $?`;
  expect(run('bash', outer)).toContain('139\n');
});

test.each(CASES)('%s', (script, bash, dash, ash) => {
  const ordered = (text: string) => text.split('\n').sort().join('\n');
  expect(ordered(run('bash', script))).toBe(ordered(bash));
  expect(ordered(run('dash', script))).toBe(ordered(dash));
  expect(ordered(run('ash', script))).toBe(ordered(ash));
});

test("functions are printed in bash's format", () => {
  const text = run(
    'bash',
    'f() { if a; then (b; c); fi; while x; do y; done; { d; }; }; declare -f f',
  );
  expect(text).toBe(
    'f () \n{ \n    if a; then\n        ( b;\n        c );\n    fi;\n    while x; do\n        y;\n' +
      '    done;\n    { \n        d\n    }\n}\n',
  );
});

test('timeout with KILL, the EXIT trap and lastpipe work as in bash', () => {
  expect(run('bash', 'timeout -s KILL 0.1 sleep 5; echo $?')).toMatch(/Killed +timeout.*\n137\n$/);
  expect(run('bash', "trap 'echo ex' EXIT; kill -TERM $$; sleep 1")).toBe('ex\n');
  expect(run('bash', 'shopt -s lastpipe; echo a | read v; echo "[$v]"')).toBe('[a]\n');
});

test('numbers are rounded from their exact value', () => {
  expect(run('bash', "printf '%.2f %.0f\\n' 2.005 2.5")).toBe('2.01 2\n');
  expect(run('dash', "printf '%.2f %.0f\\n' 2.005 2.5")).toBe('2.00 2\n');
});

test('tools reject what BusyBox rejects', () => {
  expect(run('ash', "printf 'a\\n' | sed -n '1~2p'")).toContain('sed: unsupported command ~');
  expect(run('bash', "printf 'a\\nb\\n' | sed -n '1~2p'")).toBe('a\n');
  expect(run('bash', "echo aab | grep -oE 'a+?'")).toBe('aa\n');
  expect(run('bash', 'TZ=UTC-2 date -d @0 +%H%z')).toBe('02+0200\n');
});

test('the call stack reports each caller and its file', () => {
  const files = {
    '/tmp/lib': 'g() {\n  echo ${BASH_SOURCE[*]} ${FUNCNAME[*]} ${BASH_LINENO[*]}; caller 0\n}\ng',
    '/tmp/s': 'echo $BASH_SOURCE\n. ./lib\nh() { g; }\nh',
  };
  expect(runShell('bash', ['s'], files).text).toBe(
    's\n./lib ./lib s g source main 4 2 0\n4 source ./lib\n./lib s s g h main 3 4 0\n3 h s\n',
  );
  const ownPlace = 'f() { echo $BASH_SOURCE; }; f; . ./lib; echo "[$BASH_SOURCE]"';
  expect(runShell('bash', ['-c', ownPlace], files).text).toBe(
    'environment\n./lib ./lib g source 4 1\n4 source ./lib\n[]\n',
  );
});

test('an exported function keeps its text until it is unset', () => {
  const script = 'f() { echo "a\n    b"; }; export -f f; bash -c f; unset -f f; bash -c f';
  expect(run('bash', script)).toBe('a\n    b\nbash: line 1: f: command not found\n[127]');
});

test("awk's bitwise functions accept any number", () => {
  const script = "awk 'BEGIN { print int(exp(1000)), and(log(0), 1), or(1e300, 2), lshift(1, 4) }'";
  expect(run('ash', script)).toBe('inf 0 2 16\n');
});

/** bash-only scripts and their output. */
const BASH: readonly (readonly [string, string])[] = [
  ['coproc tr a-z A-Z; echo ${#COPROC[@]} ${COPROC[@]}', '2 63 60\n'],
  [
    'coproc M { while read x; do echo "got $x"; done; }; echo a >&${M[1]}; read r <&${M[0]}; echo $r; ' +
      'exec {M[1]}>&-; wait $M_PID; echo "$? ${M-gone}"',
    'got a\n0 gone\n',
  ],
  [
    'coproc N { cat; }; (echo x >&${N[1]}); jobs',
    's: line 1: ${N[1]}: Bad file descriptor\n[1]+  Running                 coproc N { cat; } &\n',
  ],
  [
    'f() { coproc cat; }; declare -f f; coproc 1x { cat; }',
    "f () \n{ \n    coproc COPROC cat\n}\ns: line 1: `1x': not a valid identifier\n[1]",
  ],
  ["TIMEFORMAT='%P%% %0R'; time true", '0.00% 0\n'],
  ["TIMEFORMAT='%2P'; time true", "s: line 1: TIMEFORMAT: `P': invalid format character\n"],
  ["echo $'\\u00ef|\\x41\\U1F600'", '\\u00EF|A\\U0001F600\n'],
  ["LANG=C.UTF-8; x=$'\\u00ef'; echo $x", 'ï\n'],
];

test.each(BASH)('bash: %s', (script, expected) => {
  expect(run('bash', script)).toBe(expected);
});
