services:
  web:
    image: nginx
    ports: ['80:80']
    configs:
      - { source: site, target: /etc/nginx/conf.d/default.conf }
configs:
  site:
    content: server { listen 80; return 200 "<div id=root></div>"; }
