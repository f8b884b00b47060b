real-limit:
  step: add-a-service-to-a-compose-file
  why: it needs the docker compose command
  where: unless Compose 2 or later is installed on the host
