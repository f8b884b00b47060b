import { whyCases, type WhyCase } from '../../../testing/why-cases.ts';

const UP = 'docker compose up -d; sleep 5';

const CASES: WhyCase[] = [
  {
    name: 'a stopped daemon',
    run: ['systemctl stop docker.socket docker', 'docker ps'],
    rule: 'reason stated by a program',
    kinds: ['command-failed', 'daemon-down'],
    cures: true,
  },
  {
    name: 'an invalid daemon.json',
    run: ['echo { > /etc/docker/daemon.json; systemctl restart docker'],
    rule: 'reason stated by a program',
    kinds: ['daemon-config'],
    verdict: 'unknown',
  },
  {
    name: 'a user outside the docker group',
    run: ['useradd ada; su ada -c "docker ps"'],
    rule: 'reason stated by a program',
    kinds: ['socket-denied'],
  },
  {
    name: 'a name conflict',
    run: ['docker run -d --name app nginx; sleep 2', 'docker run -d --name app nginx; sleep 2'],
    rule: 'container name taken',
    kinds: ['name-taken'],
    cures: true,
  },
  {
    name: 'an unknown tag',
    run: ['docker pull nginx:none'],
    rule: 'refused by the registry',
    kinds: ['registry-lacks'],
  },
  {
    name: 'a local image without latest',
    run: ['docker pull -q alpine; docker tag alpine shop:1; docker run shop'],
    rule: 'local image under another tag',
    kinds: ['other-local-tag'],
  },
  {
    name: 'a push without a login',
    run: ['docker pull -q alpine; docker tag alpine ada/shop; docker push ada/shop'],
    rule: 'refused by the registry',
    kinds: ['registry-no-login'],
  },
  {
    name: 'an image in use',
    run: ['docker run -d --name app nginx; sleep 2', 'docker rmi nginx'],
    rule: 'image or volume in use',
    kinds: ['image-in-use'],
    cures: true,
  },
  {
    name: 'a volume in use',
    run: ['docker run -v data:/data alpine true', 'docker volume rm data'],
    rule: 'image or volume in use',
    kinds: ['volume-in-use'],
    cures: true,
  },
  {
    name: 'removal of a running container',
    run: ['docker run -d --name app nginx; sleep 2', 'docker rm app'],
    rule: 'removal of a running container',
    kinds: ['remove-running'],
    cures: 'docker stop app\ndocker rm app',
  },
  {
    name: 'removal of a stopped and a running container',
    run: [
      'docker create --name old nginx; docker run -d --name app nginx; sleep 2',
      'docker rm old app',
    ],
    rule: 'removal of a running container',
    kinds: ['remove-running'],
    cures: 'docker stop app\ndocker rm app',
  },
  {
    name: 'removal of several running containers, with their volumes',
    run: [
      'docker create --name old nginx; for n in one two; do docker run -d --name $n nginx; done',
      'docker container rm -v one old two',
    ],
    rule: 'removal of a running container',
    kinds: ['remove-running'],
    cures: 'docker stop one two\ndocker container rm -v one two',
  },
  {
    name: 'exec in a stopped container',
    run: ['docker run -d --name app alpine; sleep 2', 'docker exec app ls'],
    rule: 'shell without input',
    via: ['call needs a running container'],
    kinds: ['needs-running', 'exited', 'no-stdin'],
    cures: true,
  },
  {
    name: 'exec in an image',
    run: ['docker run -d --name app nginx; sleep 2', 'docker exec nginx ls'],
    rule: 'image name for a container',
    kinds: ['image-not-container'],
  },
  {
    name: 'exec of a missing program',
    run: ['docker run -d --name app nginx; sleep 2', 'docker exec app vim'],
    rule: 'program not in the image',
    kinds: ['not-installed'],
  },
  {
    name: 'no terminal',
    run: ['docker run -it alpine'],
    rule: 'reason stated by a program',
    kinds: ['no-tty'],
  },
  {
    name: 'a space in a path',
    run: ['docker run -v /my files:/data alpine'],
    rule: 'value split at a space',
    kinds: ['split-argument'],
  },
  {
    name: 'a build without a context',
    run: ['docker build -t app'],
    rule: 'refused by the parser',
    kinds: ['no-build-context'],
    says: '$ docker build --help',
  },
  {
    name: 'no Compose file',
    run: [UP],
    rule: 'reason stated by a program',
    kinds: ['no-compose-file'],
  },
  {
    name: 'a misspelled program',
    run: ['dokcer ps'],
    rule: 'program missing on the host',
    kinds: ['not-on-host'],
    verdict: 'unknown',
  },
  {
    name: "an unset variable in an image's name",
    files: { 'compose.yaml': 'services:\n  app:\n    image: nginx:${TAG}\n' },
    run: [UP],
    rule: 'image name from an unset variable',
    kinds: ['image-variable-unset'],
  },
  {
    name: 'a missing build context',
    files: { 'compose.yaml': 'services:\n  app:\n    build: ./none\n' },
    run: [UP],
    rule: 'reason stated by a program',
    kinds: ['no-context'],
  },
];

whyCases(CASES);
