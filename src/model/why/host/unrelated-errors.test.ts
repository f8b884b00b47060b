import { whyCases } from '../../../testing/why-cases.ts';

const UP = 'docker compose up -d; sleep 5';

whyCases([
  {
    name: 'a new server that will never listen',
    run: [
      'docker run -d -p 80:80 -v /empty:/etc/nginx/conf.d nginx:alpine; sleep 2',
      'curl localhost',
    ],
    rule: 'container never listened',
    kinds: ['nothing-listens', 'mount-hides', 'recently-started'],
    verdict: 'unknown',
  },
  {
    name: 'a missing file before an exit',
    run: ['docker run -d --name app alpine sh -c "cat /none; exit 1"; sleep 2'],
    rule: 'script chose its status',
    kinds: ['exited', 'script-exit'],
  },
  {
    name: 'a missing program before false',
    run: ['docker run -d --name app alpine sh -c "none; false"; sleep 2'],
    rule: 'script chose its status',
    kinds: ['script-exit'],
  },
  {
    name: 'a denied write before a silent failure',
    run: [
      'docker run -d --name app -u 9 alpine sh -c "touch /x; grep -q none /etc/passwd"; sleep 2',
    ],
    rule: 'process gave no reason',
    kinds: ['process-status'],
    verdict: 'unknown',
  },
  {
    name: 'a refused connection before a missing file',
    run: ['docker run -d --name app alpine sh -c "wget 127.0.0.1:9; cat /none"; sleep 2'],
    rule: 'file not found',
    kinds: ['file-missing'],
    verdict: 'unknown',
  },
  {
    name: 'a caught error before another exception',
    files: {
      'a.py':
        'import socket\ntry: open("/none")\nexcept OSError: pass\ntry: socket.create_connection(("127.0.0.1", 9))\nexcept OSError: pass\n1 / 0\n',
    },
    run: ['docker run -d --name app -v /root:/app python:3.13-alpine python /app/a.py; sleep 2'],
    rule: 'exception not caught',
    kinds: ['uncaught'],
    verdict: 'unknown',
    says: 'ZeroDivisionError',
  },
  {
    name: 'a caught error before an exit',
    run: [
      "docker run -d --name app -u 9 node:22-alpine node -e \"try { fs.writeFileSync('/x', '') } catch {} console.error('bye'); process.exit(3)\"; sleep 2",
    ],
    rule: 'access to a file denied',
    kinds: ['process-output', 'file-denied'],
    verdict: 'unknown',
  },
  {
    name: 'an optional import before an exit',
    files: { 'a.py': 'import sys\ntry: import none\nexcept ImportError: pass\nsys.exit("bye")\n' },
    run: ['docker run -d --name app -v /root:/app python:3.13-alpine python /app/a.py; sleep 2'],
    rule: 'process gave no reason',
    kinds: ['process-output'],
    verdict: 'unknown',
  },
  {
    name: 'a failure in an exec before an exit',
    run: [
      'docker run -d --name app alpine sh -c "sleep 3; grep -q none /etc/passwd"; sleep 2',
      'docker exec app cat /none',
      'sleep 2',
    ],
    rule: 'process gave no reason',
    kinds: ['exited', 'process-status'],
    verdict: 'unknown',
  },
  {
    name: 'a tolerated failure in a build step',
    files: { Dockerfile: 'FROM alpine\nRUN none || true; exit 2\n' },
    run: ['docker build -t app .'],
    rule: 'script chose its status',
    kinds: ['script-exit'],
  },
  {
    name: 'healthy servers, recreated',
    files: {
      'compose.yaml':
        'services:\n  app:\n    image: nginx\n  db:\n    image: postgres:17\n    environment: [POSTGRES_PASSWORD=x]\n    volumes: [./data:/var/lib/postgresql/data]\n',
    },
    run: [UP, 'docker compose down', UP, 'docker ps | grep none'],
    kinds: [],
    verdict: 'no-failure',
  },
]);
