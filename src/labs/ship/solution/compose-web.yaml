web:
  build: web
  ports:
    - '8080:80'
  depends_on:
    - api
  restart: unless-stopped
