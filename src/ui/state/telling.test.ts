import { expect, test } from 'vitest';
import { changesSomething } from './telling';

test('lines that change something or send a request are explained', () => {
  for (const line of [
    'docker service update -d --image nginx:1.13 web',
    'docker swarm init --advertise-addr eth0',
    'docker node promote node2 node3',
    'for i in 1 2 3; do curl -s localhost; done',
    'docker run --rm -it alpine sh',
    'clear; docker service rm web',
    'cd shop && docker compose -f other.yaml up -d',
    'docker-compose down',
    'chaos partition node1',
    'curl -s localhost | head -3',
  ]) {
    expect(changesSomething(line), line).toBe(true);
  }
});

test('read-only lines are not', () => {
  for (const line of [
    'docker service ps web',
    'docker service ls | grep create',
    'watch -n 1 docker service ps web',
    'docker node inspect self --pretty',
    'docker service create --help',
    'docker ps',
    'docker compose ps',
    'docker compose up --help',
    'clear',
    'hostname',
    'chaos',
    '',
  ]) {
    expect(changesSomething(line), line).toBe(false);
  }
});
