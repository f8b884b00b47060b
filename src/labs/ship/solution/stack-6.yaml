services:
  web:
    image: learner/board-web:${TAG:-v1}
    ports:
      - '8080:80'
    deploy:
      replicas: 2
  api:
    image: learner/board-api:${TAG:-v1}
    environment:
      DB_HOST: db
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets:
      - db_password
    deploy:
      replicas: 2
  db:
    image: postgres:18
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets:
      - db_password
    volumes:
      - data:/var/lib/postgresql
    deploy:
      placement:
        constraints:
          - node.hostname == node1
volumes:
  data:
secrets:
  db_password:
    external: true
