import { expect, test } from 'vitest';
import { leavesPrompt, promptAfter } from './prompts.ts';

test.each([
  ['docker run -it ubuntu', 'shell'],
  ['docker run --interactive --tty alpine:3 /bin/sh', 'shell'],
  ['docker run -t -i --entrypoint=/bin/bash some/image', 'shell'],
  ['docker exec -it $(docker ps -q | head -1) bash', 'shell'],
  ['docker compose exec web sh', 'shell'],
  ['docker exec -it web /usr/bin/dash', 'shell'],
  ['docker run -it -e A=1 python:3', 'interpreter'],
  ['docker exec -it mysql mysql -u root -p', 'interpreter'],
  ['docker exec -it cache redis-cli -p 7000', 'interpreter'],
  ['docker run -it "ubuntu" # look around', 'shell'],
  ['docker exec -it <container id> sh', 'shell'],
  ['sudo docker-compose run --rm web sh', 'shell'],
  ['docker run -it -e "A=b|c" -c 512 alpine', 'shell'],
  ['docker run -d redis && docker run -it alpine', 'shell'],
  ['docker exec -it db psql -d shop', 'interpreter'],
  ['docker exec web grep -i bash', undefined],
  ['echo ls | docker run -i alpine sh', undefined],
  ['python3', 'interpreter'],
  ['docker run -dit ubuntu', undefined],
  ['docker run -it --detach ubuntu bash', undefined],
  ['docker run ubuntu', undefined],
  ['docker run -it ubuntu ls', undefined],
  ['docker run -it --name mysql mysql', undefined],
  ['docker exec -it mysql ls', undefined],
  ['docker exec -it db mysql -e "select 1"', undefined],
  ['docker exec -i db psql < dump.sql', undefined],
  ['docker exec -it cache redis-cli get a', undefined],
])('%s', (line, prompt) => expect(promptAfter(line)).toBe(prompt));

test.each([
  ['exit', true],
  ['exit # back to the node', true],
  ['exit $?', true],
  ['quit()', true],
  ['\\q', true],
  ['.exit', true],
  ['exit-codes.sh', false],
  ['echo exit', false],
])('%s leaves a prompt: %s', (line, leaves) => expect(leavesPrompt(line)).toBe(leaves));
