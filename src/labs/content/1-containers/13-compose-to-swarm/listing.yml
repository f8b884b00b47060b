icon: Boxes
sequel-of: 05-compose
split-after: 4
real-limit:
  step: scale-a-service
  why: it needs the docker compose command
  where: unless Compose 2 or later is installed on the host
no-outline:
  remove-the-project-and-its-data: only stops or removes something on one host
