/** Beginners' mistakes with containers, each explained from the command that made it. */
import { sampledWhyCases } from '../../../testing/why-cases.ts';
import { slips } from '../../../testing/why-rows.ts';

const WEB = 'docker run -d --name web -p 80:80 nginx:alpine';

sampledWhyCases(
  5,
  slips([
    [[WEB, 'docker logs -f wbe'], 'name-typo', 'name with a typo', 'docker logs -f web'],
    [[WEB, 'docker stop wbe'], 'name-typo', 'name with a typo', 'docker stop web'],
    [[WEB, 'docker inspect wbe'], 'name-typo', 'name with a typo', 'docker inspect web'],
    [
      [WEB, 'docker logs nginx'],
      'image-not-container',
      'image name for a container',
      'docker logs web',
    ],
    [[WEB, 'docker logs other'], 'no-container', 'no such container', false],
    [
      [WEB, 'node2: docker logs web'],
      'container-elsewhere',
      'container on another node',
      'docker logs web',
    ],
    [[WEB, 'docker exec -t web bash'], 'no-bash', 'image without Bash', 'docker exec -t web sh'],
    [
      [WEB, 'docker stop web', 'docker exec web ls'],
      'stopped-by-command',
      'stopped through the API',
      'docker start web',
    ],
    [[WEB, 'docker run --name web alpine'], 'name-taken', 'container name taken', '--name web2'],
    [[WEB, 'docker stop web', WEB], 'name-taken', 'container name taken', 'docker rm -f web'],
    [
      [WEB, 'docker run -d -p 80:80 nginx:alpine'],
      'port-held-by-container',
      'port held by a container',
      '8080:80',
    ],
    [['docker run ngnix:alpine'], 'name-typo', 'name with a typo', 'docker run nginx:alpine'],
    [
      ['docker run -d -p 80:8080 nginx:alpine; sleep 2'],
      'ports-swapped',
      'mapping written backward',
      '8080:80',
    ],
    [
      ['docker run nginx:alpine -dp 8080:80 --name web'],
      'flag-after-image',
      'run flag after the image',
      '--name web nginx',
    ],
    [
      ['docker run alpine --read-only -w /tmp ls'],
      'flag-after-image',
      'run flag after the image',
      '-w /tmp alpine ls',
    ],
  ]),
);
