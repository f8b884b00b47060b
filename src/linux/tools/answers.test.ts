/**
 * Recorded output of real tools and shells for unusual arguments: one command line each, with stdout and
 * stderr combined.
 */
import { expect, test } from 'vitest';
import { runShell } from '../shell/testdata/machine.ts';

type Case = readonly [shell: 'bash' | 'dash' | 'ash', script: string, answer: string];

const CASES: readonly Case[] = [
  ['ash', 'seq 2 0 1; seq 3 0 4 | head -n 2', '3\n3\n'],
  ['ash', 'for l in 0 0-2 3-1 4-2; do echo abc | cut -c$l; done', 'a\nab\ncut: 1<2\ncut: 2<3\n'],
  ['ash', 'mkdir d; chmod 2775 d; chmod 750 d; stat -c %a d', '750\n'],
  ['bash', 'mkdir d; chmod 2775 d; chmod 750 d; stat -c %a d', '2750\n'],
  [
    'bash',
    'for m in +t 1777 +x go-w a=rwx,+t -w +ts; do mkdir -m $m d; stat -c "$m %a" d; rmdir d; done 2>&1',
    '+t 1755\n1777 1777\n+x 777\ngo-w 755\na=rwx,+t 1777\n' + '-w 577\n+ts 7777\n',
  ],
  [
    'bash',
    'echo "swarm service; of runs. task: follower leader a follower e.g. runs. of task: ends!" | fmt -w 40; ' +
      'seq 7 | pr -t -3 -w 30; numfmt --to=iec 1023 10240 999999; numfmt --to=si 12345; numfmt --from=iec 2.5M',
    'swarm service; of runs. task: follower\nleader a follower e.g. runs. of task:\nends!\n' +
      '1\t  4\t    6\n2\t  5\t    7\n3\n1023\n10K\n977K\n13K\n2621440\n',
  ],
  ['ash', 'date +%T >a; touch -d 2003-04-05 f; stat -c %y f | cut -c-16', '2003-04-05 22:13\n'],
  ['ash', 'touch -d 20030405 f', "touch: invalid date '20030405'\n"],
  [
    'bash',
    'touch a b; ln a b no; cp a b a/x',
    "ln: target 'no': No such file or directory\ncp: target 'a/x': Not a directory\n",
  ],
  ['bash', 'date +%F x', "date: extra operand 'x'\nTry 'date --help' for more information.\n"],
  ['ash', 'echo a | xargs -n 0', 'xargs: number 0 is not in 1..2147483647 range\n'],
  [
    'bash',
    "echo a | sed 's/[x/y/'; echo a/b | sed 's/[/]/-/'",
    "sed: -e expression #1, char 7: unterminated `s' command\na-b\n",
  ],
  ['ash', "echo a | sed 's/[x/y/'", "sed: unmatched '/'\n"],
  ['bash', `env -S 'echo a  "b  c" # d'; env -C / pwd`, 'a b  c\n/\n'],
  [
    'bash',
    "printf '#!/usr/bin/env -S sh -e\\nfalse\\necho no' >x; chmod +x x; ./x; echo $?",
    '1\n',
  ],
  ['bash', 'echo aabc | tr --delete c | tr --squeeze-repeats a', 'ab\n'],
  [
    'bash',
    'export TERM=xterm-256color; for n in 7 8 15 16; do tput setaf $n; done; tput setab 9; tput cup 2 3',
    '\x1b[37m\x1b[90m\x1b[97m\x1b[38;5;16m\x1b[101m\x1b[3;4H',
  ],
  ['bash', 'ps --nosuch 2>&1 | head -n 1', 'error: unknown gnu long option\n'],
  ['bash', 'SECONDS=100; echo $SECONDS; ((SECONDS+=5)); echo $SECONDS', '100\n105\n'],
  ['bash', "TIMEFORMAT='%0R %1lR %P%%'; time sleep 0.1", '0 0m0.1s 0.00%\n'],
  ['bash', 'set -e; v=$(false; echo go); echo "[$v]"', '[go]\n'],
  ['dash', 'set -e; v=$(false; echo go); echo "[$v]"', ''],
  ['bash', 'exec 10>l; echo a >&10; (echo b >&10); exec {v}>k 10>&-; echo $v; cat l', '11\na\nb\n'],
  ['bash', 'echo {k}1,2} {a..}b,c} {1..3} {x}{b,c}', 'k}1 2 a..}b c 1 2 3 {x}b {x}c\n'],
  ['bash', 'echo <(true) <(true)', '/dev/fd/63 /dev/fd/62\n'],
  ['ash', 'echo <(true) "[$FUNCNAME]"', '/dev/fd/64 []\n'],
  ['ash', "sh -c 'exit 6' & wait -n; echo $?; (exec -a sh true)", '129\n'],
  [
    'bash',
    "printf ' a  b\\n\"c\"\\n' | xargs -i echo {}.; echo a | xargs -iX echo X{}; printf 'a b \\nc\\nd\\n' | xargs -l; seq 3 | xargs -l2; seq 3 | xargs -e2; seq 3 | xargs -E2 -e",
    'a  b.\nc.\na{}\na b c\nd\n1 2\n3\n1\n1 2 3\n',
  ],
  [
    'bash',
    "for o in -n3 '-n3 -x' -L1; do echo aa bb cc | xargs -s 12 $o; done; echo a bbbbbbb | xargs -s 12 -x; echo a b | xargs -l -n1",
    'aa bb\ncc\nxargs: argument list too long\nxargs: argument list too long\nxargs: argument line too long\nxargs: warning: options --max-lines and --max-args/-n are mutually exclusive, ignoring previous --max-lines value\na\nb\n',
  ],
  [
    'ash',
    'echo a b | xargs -i echo {}.; seq 3 | xargs -e2; echo a bbbbbbb | xargs -s 12 -x',
    'a b.\n1\na\nxargs: argument line too long\n',
  ],
  [
    'bash',
    "printf 'a\\nb' | tac; printf a,b,c | tac -bs,; printf 'a\\0b\\0' | shuf -z | sort -z | tr '\\0' ,",
    'ba\n,c,baa,b,',
  ],
  [
    'bash',
    "install -d -m 700 -o 5 -g 6 d; touch -d 2020-01-01 f; install -p f d; stat -c '%a %u %g' d; date -r d/f +%F",
    '700 5 6\n2020-01-01\n',
  ],
];

test.each(CASES)('%s: %s', (shell, script, answer) => {
  expect(runShell(shell, ['s'], { '/tmp/s': script }).text).toBe(answer);
});
