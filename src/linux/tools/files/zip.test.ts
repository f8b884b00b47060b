/** The options of zip and unzip. The answers are those of Debian 12's programs. */
import { expect, test } from 'vitest';
import { runShell } from '../../shell/testdata/machine.ts';

const PROGRAMS = { '/usr/bin/zip': '#!drydock zip\n', '/usr/bin/busybox': '#!drydock busybox\n' };
const SETUP =
  "mkdir -p d/e; echo hi >d/e/g; echo ho >d/f; ln -s f d/l; touch -hd '2020-05-06 07:08:09' d/* d/e/g d; zip -qy a d d/f d/l d/e/g";

const run = (script: string) => runShell('bash', ['-c', `${SETUP}; ${script}`], PROGRAMS).text;

test.each([
  [
    'zip selects files',
    "zip -rD b d -x '*/g' d/l; zip -r c . -i '*g'; echo d/f | zip -j@ e; zip g nope; echo $?",
    '  adding: d/f (stored 0%)\n  adding: d/e/g (stored 0%)\n  adding: f (stored 0%)\n\tzip warning: name not matched: nope\n\nzip error: Nothing to do! (g.zip)\n12\n',
  ],
  [
    'zip changes an archive',
    "zip -u a d/f; echo $?; touch d/f x; zip -f a d/f x; zip -um a x d/e/g; ls d/e; zip -d a 'd/*' nope; unzip -lqq a | wc -l",
    '12\nfreshening: d/f (stored 0%)\n  adding: x (stored 0%)\n\tzip warning: name not matched: nope\ndeleting: d/\ndeleting: d/f\ndeleting: d/l\ndeleting: d/e/g\n1\n',
  ],
  [
    'zip leaves a file that is no archive',
    'echo x >b.zip; zip -q b d/f; echo $?; cat b.zip',
    '\nzip error: Zip file structure invalid (b.zip)\n3\nx\n',
  ],
  [
    'unzip lists',
    'unzip -l a -x d/; unzip -vqC a D/F; unzip -lqq a nope; echo $?',
    'Archive:  a.zip\n  Length      Date    Time    Name\n---------  ---------- -----   ----\n        3  2020-05-06 07:08   d/f\n        1  2020-05-06 07:08   d/l\n        3  2020-05-06 07:08   d/e/g\n---------                     -------\n        7                     3 files\n Length   Method    Size  Cmpr    Date    Time   CRC-32   Name\n--------  ------  ------- ---- ---------- ----- --------  ----\n       3  Stored        3   0% 2020-05-06 07:08 bb35ddfc  d/f\n--------          -------  ---                            -------\n       3                3   0%                            1 file\n11\n',
  ],
  [
    'unzip restores links and times',
    'unzip a -d o; readlink o/d/l; date -r o/d +%T; date -r o/d/f +%T',
    'Archive:  a.zip\n   creating: o/d/\n extracting: o/d/f                   \n    linking: o/d/l                   -> f \n extracting: o/d/e/g                 \nfinishing deferred symbolic links:\n  o/d/l                  -> f\nf\n07:08:09\n07:08:09\n',
  ],
  [
    'unzip asks before it replaces a file',
    "echo new >d/f; unzip -qn a; unzip -quo a d/f; cat d/f; printf 'r\\nx\\nN\\n' | unzip -q a; cat x d/f",
    'new\nreplace d/f? [y]es, [n]o, [A]ll, [N]one, [r]ename: new name: replace d/l? [y]es, [n]o, [A]ll, [N]one, [r]ename: ho\nnew\n',
  ],
  [
    'unzip finds damage',
    'unzip -t a d/f nope; echo $?; zip -qX b d/f; printf X | dd of=b.zip bs=1 seek=33 conv=notrunc status=none; unzip -tq b; echo $?',
    'Archive:  a.zip\n    testing: d/f                      OK\ncaution: filename not matched:  nope\nAt least one error was detected in a.zip.\n11\nd/f                     bad CRC 9f5e386c  (should be bb35ddfc)\nAt least one error was detected in b.zip.\n2\n',
  ],
  [
    'unzip reads Zip64 and a comment',
    'echo UEsDBC0AAAAAADaaJF56em/t//////////8BABQAZgEAEAADAAAAAAAAAAMAAAAAAAAAaGkKUEsBAh4DLQAAAAAANpokXnp6b+0DAAAA/////wEADAAAAAAAAQAAAKSBAAAAAGYBAAgAAwAAAAAAAABQSwYGLAAAAAAAAAAeAy0AAAAAAAAAAAABAAAAAAAAAAEAAAAAAAAAOwAAAAAAAAA2AAAAAAAAAFBLBgcAAAAAcQAAAAAAAAABAAAAUEsFBgAAAAABAAEAOwAAAP////8EAG5vdGU= | base64 -d >b.zip; unzip -c b',
    'Archive:  b.zip\nnote\n extracting: f                       \nhi\n\n',
  ],
  [
    'BusyBox reads a pipe',
    'cat a.zip | busybox unzip - -d o -x d/l; cat o/d/f; busybox unzip -lq a; zip -q - d/f | busybox unzip -',
    'Archive:  -\n   creating: d/\n  inflating: d/f\n  inflating: d/e/g\nho\n  Length      Date    Time    Name\n---------  ---------- -----   ----\n        0  05-06-2020 07:08   d/\n        3  05-06-2020 07:08   d/f\n        1  05-06-2020 07:08   d/l\n        3  05-06-2020 07:08   d/e/g\n --------                     -------\n        7                     4 files\nArchive:  -\nunzip: zip flag 8 (streaming) is not supported\n',
  ],
])('%s', (_, script, answer) => {
  expect(run(script)).toBe(answer);
});

test('other options are refused', () => {
  expect(run('zip -P secret b d/f; zip -dd a d/f; unzip -a a')).toBe(
    'not simulated: zip -P\nnot simulated: zip -dd\nnot simulated: unzip -a\n',
  );
});
