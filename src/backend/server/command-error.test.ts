/** The outputs are those of Docker 20.10 and Debian's programs on an offline node, with IDs shortened. */
import { expect, test } from 'vitest';
import { errorIn } from './command-error.ts';

const PULL = `latest: Pulling from library/python
9a106e637c68: Pull complete
Digest: sha256:11ec846c
Status: Downloaded newer image for python:latest`;
const NO_PACKAGE = 'ERROR: No matching distribution found for requests';

test.each([
  [
    `Step 1/2 : FROM python\n${PULL}\n ---> c3df6175e983\nStep 2/2 : RUN pip install requests
 ---> Running in fcb9e7866248\nLooking in links: /usr/share/wheels\n\x1b[91m${NO_PACKAGE}
\x1b[0mThe command '/bin/sh -c pip install requests' returned a non-zero code: 1`,
    NO_PACKAGE,
  ],
  [
    `#5 [2/2] RUN pip install requests\n#5 0.956 Looking in links: /usr/share/wheels\n#5 0.963 ${NO_PACKAGE}
------\n > [2/2] RUN pip install requests:\n------
executor failed running [/bin/sh -c pip install requests]: exit code: 1`,
    NO_PACKAGE,
  ],
  [
    `${PULL}\nStep 2/2 : RUN false\n ---> Running in fcb9e7866248
The command '/bin/sh -c false' returned a non-zero code: 1`,
    "The command '/bin/sh -c false' returned a non-zero code: 1",
  ],
  [
    'latest: Pulling from library/redis\nf8ac60b5e130: Pulling fs layer\nwrite /var/lib/docker/tmp/x: no space left on device',
    'write /var/lib/docker/tmp/x: no space left on device',
  ],
  [
    `Cloning into 'y'...\nssh: Could not resolve hostname github.com: Name or service not known
fatal: Could not read from remote repository.`,
    'ssh: Could not resolve hostname github.com: Name or service not known',
  ],
  ['one\ncat: two: No such file or directory\nthree', 'cat: two: No such file or directory'],
])('picks the error from output %#', (output, error) => {
  expect(errorIn(output.replaceAll('\n', '\r\n'))).toBe(error);
});
