services:
  api:
    build: api
    ports:
      - '3000:3000'
    env_file: .env
    environment:
      DB_HOST: db
    depends_on:
      db:
        condition: service_healthy
    restart: unless-stopped
