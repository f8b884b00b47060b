services:
  web:
    image: registry.example.com/notes:1
    ports: ["80:8000"]
    healthcheck:
      test: wget -qO- http://localhost:80/health
      interval: 5s
    deploy:
      update_config: {order: start-first, failure_action: rollback}
