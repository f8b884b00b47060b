chapter: Run a whole app
icon: Boxes
real-limit:
  step: start-the-project
  why: it needs the docker compose command
  where: unless Compose 2 or later is installed on the host
no-outline:
  write-a-compose-file: changes what a file contains, or how an existing object behaves
