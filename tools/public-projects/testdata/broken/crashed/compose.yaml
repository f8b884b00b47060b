services:
  web:
    image: nginx
    ports: ['80:80']
    configs:
      - { source: site, target: /etc/nginx/conf.d/default.conf }
  job:
    image: alpine
    command: sh -c "exit 3"
configs:
  site:
    content: server { listen 80; return 200 hello; }
