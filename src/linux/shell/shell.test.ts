/** Runs scripts on the actual simulated kernel and checks their output and exit codes. */
import { expect, test } from 'vitest';
import { runShell } from './testdata/machine.ts';

function check(
  shell: 'bash' | 'dash' | 'ash' | 'sh',
  script: string,
  text: string,
  exit = 0,
): void {
  expect(runShell(shell, ['-c', script])).toEqual({ text, exit });
}

test('pipelines are processes and have a status', () => {
  check(
    'bash',
    'seq 3 | while read n; do echo "<$n>"; done | tail -n 1; echo ${PIPESTATUS[*]}',
    '<3>\n0 0 0\n',
  );
  check('bash', 'set -o pipefail; false | true; echo $?', '1\n');
});

test('a reader that exits terminates an endless writer', () => {
  check('dash', 'yes | head -n 2', 'y\ny\n');
});

test('expansions', () => {
  check('bash', 'a=(x "y z"); printf "[%s]" "${a[@]}" ${#a[@]}; echo', '[x][y z][2]\n');
  check('dash', 'x=a.tar.gz; echo ${x%%.*} ${x#*.} $((2 * 3)) $(echo in)', 'a tar.gz 6 in\n');
});

test('background jobs and traps', () => {
  check('bash', 'sleep 1 & wait $!; trap "echo bye" EXIT; echo end', 'end\nbye\n');
  check('dash', '(exit 3) & wait $!; echo $?', '3\n');
});

test('an infinite loop uses virtual time and can be killed', () => {
  check('bash', 'timeout 0.01 bash -c "while :; do :; done"; echo $?', '124\n');
});

test('an infinite sleep outlasts any finite one', () => {
  const script = 'sleep infinity & sleep 5e9; kill $!; wait $!; echo $?';
  check('dash', script, 'Terminated\n143\n');
});

test("error messages use each shell's wording", () => {
  check('bash', 'nosuch', 'bash: line 1: nosuch: command not found\n', 127);
  check('dash', 'nosuch', 'dash: 1: nosuch: not found\n', 127);
  check('bash', 'if', 'bash: -c: line 2: syntax error: unexpected end of file\n', 2);
});

test('text tools', () => {
  check('bash', "printf 'b 2\\na 1\\n' | sort | sed 's/ /-/' | tr a-z A-Z", 'A-1\nB-2\n');
  check('bash', 'echo one > f; find . -name f | xargs grep -c o', '1\n');
});

test('the larger tools work in pipelines', () => {
  const check = (script: string, text: string) =>
    expect(runShell('bash', ['-c', script]).text).toBe(text);
  check(`printf 'a 1\\nb 2\\n' | awk '{ s += $2 } END { print s, NR }'`, '3 2\n');
  check(`awk 'BEGIN { "echo x" | getline v; print v; exit 3 }'; echo $?`, 'x\n3\n');
  check(`echo '[{"n":"a","v":[1,2]}]' | jq -c '.[] | {(.n): (.v | add)}'`, '{"a":3}\n');
  check(`echo '{"a":{"b":1}}' | jq -c '.a.b |= . + 1 | del(.x)'`, '{"a":{"b":2}}\n');
  check(`echo hi > f; tar czf f.tgz f; rm f; tar xzf f.tgz; cat f`, 'hi\n');
  check(`seq 5 > a; seq 2 6 > b; diff a b`, '1d0\n< 1\n5a5\n> 6\n');
  check(`printf abc | od -An -tx1; expr 3 \\* 4`, ' 61 62 63\n12\n');
});

test('regular expressions follow POSIX and always terminate', () => {
  const evil = 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab';
  check('bash', `[[ ${evil} =~ (a+)+$ ]]; echo $? $(expr ${evil} : '\\(a*\\)*$')`, '1\n');
  check('bash', `echo ${evil} | tee >(awk '/(a|a)*$b/') | sed -E 's/(a+)+$//' | wc -c`, '43\n');
  check('bash', "echo 'a|ab' | grep -oE 'a|ab'; echo abb | sed 's/b\\|bb/x/'", 'a\nab\nax\n');
  check('bash', "grep -E 'a(' f", 'grep: Unmatched ( or \\(\n', 2);
  check(
    'ash',
    "grep -E '*a' f",
    "grep: bad regex '*a': Repetition not preceded by valid expression\n",
    2,
  );
});

test('tools print paths as the real tools do', () => {
  const files = 'mkdir d; cd d; echo one > f; ln -s no link;';
  check('bash', `${files} grep -r one .; grep -r one; ls link`, './f:one\nf:one\nlink\n');
  check('bash', 'rm -rf / 2>&1 | head -n 1', "rm: it is dangerous to operate recursively on '/'\n");
});

test('sed prints each line before the next arrives', () => {
  const lines = '(echo a; sleep 9; echo b)';
  check(
    'bash',
    `${lines} | sed -u 's/^/- /' | while read l; do echo "$SECONDS $l"; done`,
    '0 - a\n9 - b\n',
  );
  check('bash', 'yes | sed 2q', 'y\ny\n');
  check(
    'bash',
    'seq 3 | sed p/',
    'sed: -e expression #1, char 2: extra characters after command\n',
    1,
  );
});
