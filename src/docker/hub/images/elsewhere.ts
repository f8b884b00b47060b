/**
 * Popular third-party images on the Hub and other registries, in the line format of others.ts. In a tag list,
 * `X@A..B` expands to X followed by each integer from A to B.
 */
import { familyOf } from './others.ts';
import type { Family } from './recipe.ts';
import { linesOf } from './releases.ts';
import { plain } from './tutorials.ts';

const TABLE = `
bitnami/apache; 2.4 latest; 2024-11-15; 115/41; debian:bookworm-slim; /opt/bitnami/scripts/apache/run.sh; 8080 8443
bitnami/mariadb; latest 10.6 10.11 11@0..5; 2024-11-15; 420/132; debian:bookworm-slim; /opt/bitnami/scripts/mariadb/run.sh; 3306; /bitnami/mariadb
bitnami/mongodb; latest @4..8 4.4 5.0 6.0 7.0; 2024-11-15; 760/245; debian:bookworm-slim; /opt/bitnami/scripts/mongodb/run.sh; 27017; /bitnami/mongodb
bitnami/mysql; latest 5.7 8.0 8.4 8 9; 2024-11-15; 660/200; debian:bookworm-slim; /opt/bitnami/scripts/mysql/run.sh; 3306; /bitnami/mysql
bitnami/postgresql; latest @9..17; 2024-11-15; 280/95; debian:bookworm-slim; /opt/bitnami/scripts/postgresql/run.sh; 5432; /bitnami/postgresql
bitnami/rabbitmq; latest @3..4 3.8 3.9 3.10 3.11 3.12 3.13; 2024-11-15; 280/98; debian:bookworm-slim; /opt/bitnami/scripts/rabbitmq/run.sh; 4369 5672 15672 25672
bitnami/zookeeper; latest 3.5 3.6 3.7 3.8 3.9 3; 2024-11-15; 510/260; debian:bookworm-slim; /opt/bitnami/scripts/zookeeper/run.sh; 2181 2888 3888 8080
bitnami/kubectl; latest 1.@20..31; 2024-11-15; 275/85; debian:bookworm-slim; /opt/bitnami/kubectl/bin/kubectl
bitnami/spark; latest 3 3.@1..5; 2024-11-15; 1500/780; debian:bookworm-slim; /opt/bitnami/scripts/spark/run.sh; 8080 7077 8081
bitnami/keycloak; latest @20..26; 2024-11-15; 720/350; debian:bookworm-slim; /opt/bitnami/scripts/keycloak/run.sh; 8080 8443
redis/redis-stack; latest 6.2.6-v9 7.0.6-RC8 7.2.0-v6 7.4.0-v1; 2024-10-01; 810/330; ubuntu:jammy; /entrypoint.sh; 6379 8001; /data
redis/redis-stack-server; latest 6.2.6-v9 7.2.0-v6 7.4.0-v1; 2024-10-01; 500/200; ubuntu:jammy; /entrypoint.sh; 6379; /data
rediscommander/redis-commander; latest; 2023-12-29; 77/27; alpine:3.17; /usr/bin/dumb-init -- /redis-commander/docker/entrypoint.sh; 8081
mailhog/mailhog; latest v1.0.0 v1.0.1; 2020-08-11; 392/135; alpine:3.11; /usr/local/bin/MailHog; 1025 8025
axllent/mailpit; latest v1.21; 2024-12-01; 29/12; alpine:3.20; /mailpit; 1025 8025
maildev/maildev; latest 2.0.5 2.1.0; 2023-05-29; 173/55; node:18-alpine; /usr/local/bin/node bin/maildev; 1080 1025
gitea/gitea; latest 1.@16..22 1.21.7 1; 2024-10-31; 178/68; alpine:3.20; /usr/bin/entrypoint /bin/s6-svscan /etc/s6; 22 3000; /data
gogs/gogs; latest 0.11.91 0.12 0.13 0.13.0; 2023-02-25; 97/36; alpine:3.14; /app/gogs/docker/start.sh /bin/s6-svscan /app/gogs/docker/s6/; 22 3000; /data
gogs/gogs-rpi; latest 0.11.91; 2019-08-12; 97/36; alpine:3.10; /app/gogs/docker/start.sh; 22 3000; /data
jrcs/letsencrypt-nginx-proxy-companion; latest 2.1 v1.13; 2021-05-07; 130/45; alpine:3.13; /app/entrypoint.sh /bin/bash /app/start.sh
nginxproxy/nginx-proxy; latest alpine 1.4 1.5 1.6; 2024-09-20; 187/68; debian:bookworm-slim; /app/docker-entrypoint.sh forego start -r; 80
nginxproxy/acme-companion; latest 2.2 2.4; 2024-09-20; 60/21; alpine:3.20; /app/entrypoint.sh
jboss/wildfly; latest 10.1.0.Final 25.0.0.Final; 2021-10-05; 736/350; centos:7; /opt/jboss/wildfly/bin/standalone.sh -b 0.0.0.0; 8080
pammacdotnet/g4lpwd; latest; 2020-02-23; 2000/900; ubuntu:18.04; /usr/local/bin/geant4
tomee; latest 8-jre-7.0.2-plume 8 9 10 plume; 2024-10-01; 380/170; debian:bookworm-slim; /usr/local/tomee/bin/catalina.sh run; 8080
jboss/keycloak; latest 10.0.2 11.0.3 12.0.4 15.0.2 16.1.1; 2021-12-20; 763/370; centos:8; /opt/jboss/tools/docker-entrypoint.sh -b 0.0.0.0; 8080 8443
jekyll/jekyll; latest 3 3.8 4 4.2.2 pages; 2022-09-29; 830/290; ruby:3.1-alpine; /usr/jekyll/bin/jekyll --help; 35729 4000
jaegertracing/all-in-one; latest 1 1.@20..62; 2024-10-06; 83/32; alpine:3.20; /go/bin/all-in-one-linux; 5775 6831 6832 5778 14268 16686
openzipkin/zipkin; latest 2 3 2.24 3.4; 2024-06-01; 187/110; alpine:3.20; /usr/local/bin/start-zipkin; 9411
jupyter/datascience-notebook; latest python-3.10 python-3.11; 2023-10-20; 4400/1700; ubuntu:jammy; /usr/bin/tini -g -- start-notebook.sh; 8888
jupyter/base-notebook; latest python-3.10 python-3.11; 2023-10-20; 920/300; ubuntu:jammy; /usr/bin/tini -g -- start-notebook.sh; 8888
jupyter/scipy-notebook; latest python-3.10 python-3.11; 2023-10-20; 3200/1200; ubuntu:jammy; /usr/bin/tini -g -- start-notebook.sh; 8888
jupyter/minimal-notebook; latest python-3.10 python-3.11; 2023-10-20; 1500/500; ubuntu:jammy; /usr/bin/tini -g -- start-notebook.sh; 8888
tensorflow/tensorflow; latest latest-gpu latest-jupyter 1.15.5 2.@4..18.0; 2024-10-25; 1800/650; ubuntu:jammy; /bin/bash
pytorch/pytorch; latest 1.13.1-cuda11.6-cudnn8-runtime 2.1.0-cuda12.1-cudnn8-runtime 2.5.1-cuda12.4-cudnn9-runtime; 2024-10-29; 6800/3200; ubuntu:jammy; /bin/bash
continuumio/miniconda3; latest 4.10.3 4.12.0 23.10.0-1 24.9.2-0; 2024-10-01; 640/220; debian:bookworm-slim; /bin/bash
continuumio/anaconda3; latest 2021.11 2022.10 2024.10-1; 2024-10-31; 4400/1500; debian:bookworm-slim; /bin/bash
linuxserver/plex; latest; 2024-11-10; 330/130; ubuntu:jammy; /init; 32400; /config
linuxserver/wireguard; latest; 2024-11-10; 120/45; alpine:3.20; /init; 51820/udp; /config
linuxserver/openssh-server; latest 8.4_p1-r3-ls49; 2024-11-10; 40/15; alpine:3.20; /init; 2222; /config
linuxserver/nginx; latest; 2024-11-10; 150/50; alpine:3.20; /init; 80 443; /config
linuxserver/code-server; latest; 2024-11-10; 680/240; ubuntu:jammy; /init; 8443; /config
codercom/code-server; latest 4.@9..95.0; 2024-11-20; 700/250; debian:bookworm-slim; /usr/bin/entrypoint.sh --bind-addr 0.0.0.0:8080 .; 8080
pihole/pihole; latest 2023.11.0 2024.07.0; 2024-07-09; 300/110; debian:bullseye-slim; /s6-init; 53 80 443
itzg/minecraft-server; latest java8 java17 java21; 2024-11-20; 790/330; eclipse-temurin:21; /start; 25565; /data
visibilityspots/cloudflared; latest amd64; 2024-10-01; 40/17; alpine:3.20; /usr/local/bin/cloudflared proxy-dns; 54/udp
cloudflare/cloudflared; latest 2024.11.0; 2024-11-08; 58/25; scratch; /usr/local/bin/cloudflared --no-autoupdate
ngrok/ngrok; latest 3 alpine; 2024-11-01; 104/40; alpine:3.20; /entrypoint.sh; 4040
wurstmeister/zookeeper; latest 3.4.6; 2018-05-07; 510/191; ubuntu:16.04; /usr/sbin/sshd; 2181 2888 3888
confluentinc/cp-zookeeper; latest 4.0.0 5.5.1 6.2.0 7.@0..7.0 7.5.1; 2024-11-01; 840/400; debian:bookworm-slim; /etc/confluent/docker/run; 2181 2888 3888; /var/lib/zookeeper/data
confluentinc/cp-schema-registry; latest 5.5.1 6.2.0 7.@0..7.0; 2024-11-01; 1750/850; debian:bookworm-slim; /etc/confluent/docker/run; 8081
apache/kafka; latest 3.7.0 3.7.1 3.8.0 3.8.1 3.9.0; 2024-11-06; 400/190; alpine:3.20; /__cacert_entrypoint.sh /etc/kafka/docker/run; 9092
apache/airflow; latest 2.@0..10.0 2.10.3; 2024-11-04; 1500/430; debian:bookworm-slim; /usr/bin/dumb-init -- /entrypoint; 8080
provectuslabs/kafka-ui; latest v0.7.2; 2024-04-10; 280/150; alpine:3.18; /bin/sh; 8080
keycloak/keycloak; latest @17..26.0; 2024-11-01; 440/220; rockylinux:9; /opt/keycloak/bin/kc.sh; 8080 8443
hashicorp/terraform; latest 1.@0..10.0; 2024-11-27; 118/40; alpine:3.20; /bin/terraform
hashicorp/packer; latest 1.11.2 light; 2024-07-22; 220/80; alpine:3.20; /bin/packer
prom/pushgateway; latest v1.@0..10.0; 2024-09-20; 25/12; busybox:1.36; /bin/pushgateway; 9091
prom/blackbox-exporter; latest v0.@16..25.0; 2024-04-09; 27/13; busybox:1.36; /bin/blackbox_exporter; 9115
prom/mysqld-exporter; latest v0.@12..16.0; 2024-11-01; 22/11; busybox:1.36; /bin/mysqld_exporter; 9104
grafana/loki; latest 2.@0..9.0 3.@0..3.0; 2024-11-20; 100/35; scratch; /usr/bin/loki -config.file=/etc/loki/local-config.yaml; 3100
grafana/promtail; latest 2.@0..9.0 3.@0..3.0; 2024-11-20; 200/70; debian:bookworm-slim; /usr/bin/promtail -config.file=/etc/promtail/config.yml; 9080
netdata/netdata; latest stable v1.@30..47.0; 2024-11-01; 750/260; debian:bookworm-slim; /usr/sbin/run.sh; 19999
splunk/splunk; latest 8.2 9.0 9.1 9.2; 2024-10-01; 2200/1100; debian:bookworm-slim; /sbin/entrypoint.sh start-service; 8000 8089
tutum/nginx; latest; 2015-06-09; 206/80; ubuntu:14.04; /run.sh; 80
training/whoami; latest; 2016-04-18; 10/4; scratch; /http; 8000
giantswarm/tiny-tools; latest 3.12; 2020-10-22; 34/12; alpine:3.12; /bin/sh
giantswarm/helloworld; latest; 2018-01-10; 5/2.2; scratch; /bin/helloworld; 8080
kodekloud/webapp-color; latest v1 v2 v3; 2019-01-22; 85/32; alpine:3.8; /usr/bin/python /opt/app.py; 8080
kodekloud/simple-webapp; latest; 2019-01-22; 85/32; alpine:3.8; /usr/bin/python /opt/app.py; 8080
mmumshad/simple-webapp-color; latest; 2019-01-22; 85/32; alpine:3.8; /usr/bin/python /opt/app.py; 8080
nigelpoulton/gsd; latest ctr2023 swarm2023 swarm-stack web2023 first-container; 2023-02-20; 186/60; alpine:3.17; /usr/bin/node app.js; 8080
nigelpoulton/ddd-book; latest ai-be ai-fe swarm-app web0.1 web0.2; 2024-02-20; 186/60; alpine:3.19; /usr/bin/node app.js; 8080
devopsdockeruh/simple-web-service; ubuntu; 2021-03-14; 83/33; ubuntu:focal; /usr/src/app/server; 8080
devopsdockeruh/simple-web-service; alpine; 2021-03-14; 15.7/8; alpine:3.13; /usr/src/app/server; 8080
devopsdockeruh/simple-web-service; latest; 2021-03-14; 10/5; alpine:3.13; /usr/src/app/server; 8080
mysql/mysql-server; latest 8.0 5.7; 2023-01-18; 496/160; rockylinux:8; /entrypoint.sh mysqld; 3306 33060; /var/lib/mysql
pypiserver/pypiserver; latest v1.5.2 v2.0.1 v2.1.1; 2024-04-25; 90/34; alpine:3.19; /entrypoint.sh run; 8080
stefanprodan/caddy; latest; 2018-05-30; 40/15; alpine:3.7; /usr/bin/caddy -agree; 80 443
stefanprodan/swarmprom-prometheus; v2.5.0; 2018-11-07; 110/41; alpine:3.8; /etc/prometheus/docker-entrypoint.sh; 9090
stefanprodan/swarmprom-grafana; 5.3.4; 2018-11-13; 240/85; debian:stretch-slim; /setup.sh; 3000
stefanprodan/swarmprom-alertmanager; v0.14.0; 2018-02-13; 32/12; alpine:3.7; /etc/alertmanager/docker-entrypoint.sh; 9093
stefanprodan/swarmprom-node-exporter; v0.16.0; 2018-05-15; 23/11; alpine:3.7; /etc/node-exporter/docker-entrypoint.sh; 9100
google/cloud-sdk; latest alpine slim @400..500.0.0; 2024-11-05; 2900/900; debian:bookworm-slim; /bin/bash
amazon/aws-cli; latest 2.@0..22.0; 2024-11-20; 390/120; amazonlinux:2; /usr/local/bin/aws
localstack/localstack; latest 0.14 1.4 2.3 3 3.8; 2024-11-01; 1100/420; debian:bookworm-slim; /usr/local/bin/docker-entrypoint.sh; 4566
amazon/dynamodb-local; latest 2.5.2; 2024-10-01; 470/220; amazonlinux:2; /usr/bin/java -jar DynamoDBLocal.jar; 8000
cypress/included; latest 9.7.0 10.11.0 12.17.4 13.15.0; 2024-10-01; 3200/1100; debian:bookworm-slim; /usr/local/bin/cypress run
cypress/base; latest 14 16 18.16.0 20.9.0; 2024-10-01; 880/300; debian:bookworm-slim; /bin/bash
selenium/standalone-chrome; latest 4 4.1 4.10 4.25 3.141; 2024-11-01; 1300/480; ubuntu:jammy; /opt/bin/entry_point.sh; 4444 5900 7900
selenium/hub; latest 4 4.1 4.10 4.25 3.141; 2024-11-01; 430/160; ubuntu:jammy; /opt/bin/entry_point.sh; 4442 4443 4444
browserless/chrome; latest; 2024-02-01; 2700/900; ubuntu:focal; /app/start.sh; 3000
hadolint/hadolint; latest latest-debian v2.12.0; 2022-11-09; 24/8; scratch; /bin/hadolint
wagoodman/dive; latest v0.12; 2024-02-25; 90/35; alpine:3.18; /usr/local/bin/dive
aquasec/trivy; latest 0.@40..57.0; 2024-11-01; 145/50; alpine:3.20; /usr/local/bin/trivy
ollama/ollama; latest 0.1.32 0.3.14 0.5.2; 2024-12-05; 3300/1500; ubuntu:jammy; /bin/ollama serve; 11434; /root/.ollama
dpage/pgadmin4; 4.18 4.@20..30 5.@0..7 6.@0..21 7.@0..7 8.@0..12 8; 2024-10-01; 480/170; alpine:3.20; /entrypoint.sh; 80 443; /var/lib/pgadmin
bretfisher/jekyll-serve; latest stable-20240101; 2024-01-02; 520/180; ruby:3.3-alpine; /usr/local/bin/docker-entrypoint.sh; 4000
kyzimaspb/useful; latest; 2021-03-01; 12/5; alpine:3.13; /bin/sh
frrouting/frr; latest v8.2.2 v8.4.1 v8.5.4; 2023-12-01; 160/58; alpine:3.17; /usr/lib/frr/docker-start; 179
zabbix/zabbix-server-mysql; latest alpine-5.0.1 ubuntu-5.0.1 ubuntu-latest alpine-latest; 2024-10-01; 130/48; ubuntu:focal; /usr/bin/docker-entrypoint.sh; 10051
zabbix/zabbix-web-apache-mysql; latest alpine-5.0.1 ubuntu-5.0.1 ubuntu-latest alpine-latest; 2024-10-01; 230/88; ubuntu:focal; /usr/bin/docker-entrypoint.sh; 8080 8443
zabbix/zabbix-agent2; latest alpine-5.0.1 ubuntu-5.0.1 ubuntu-latest alpine-latest; 2024-10-01; 60/23; alpine:3.12; /usr/bin/docker-entrypoint.sh; 10050
phusion/baseimage; latest 0.11 18.04-1.0.0 focal-1.2.0 jammy-1.0.1; 2022-11-01; 230/85; ubuntu:jammy; /sbin/my_init
phpdockerio/php74-fpm; latest; 2022-11-01; 160/60; ubuntu:focal; /usr/sbin/php-fpm7.4; 9000
webdevops/php-nginx; latest 7.4 8.0 8.1 8.2 8.2-alpine; 2024-03-01; 620/220; debian:bookworm-slim; /entrypoint supervisord; 80 443 9000
sidpalas/devops-directive-docker-course-api-node; latest @0..9; 2023-02-01; 180/55; node:19-alpine; /usr/local/bin/node index.js; 3000
sidpalas/devops-directive-docker-course-api-golang; latest @0..8; 2023-02-01; 12/6; scratch; /api-golang; 8080
sidpalas/devops-directive-docker-course-client-react-nginx; latest @0..5; 2023-02-01; 42/17; alpine:3.17; /usr/sbin/nginx -g; 8080
stephengrider/multi-client; latest; 2018-07-01; 110/45; nginx:latest; /usr/sbin/nginx -g; 3000
stephengrider/multi-server; latest; 2018-07-01; 90/30; node:10-alpine; /usr/local/bin/node index.js; 5000
stephengrider/multi-worker; latest; 2018-07-01; 90/30; node:10-alpine; /usr/local/bin/node index.js; 6379
mcr.microsoft.com/mssql/server; latest 2017-latest 2019-latest 2022-latest 2017-CU31-ubuntu-18.04 2019-CU18-ubuntu-20.04; 2024-11-14; 1580/590; ubuntu:focal; /opt/mssql/bin/sqlservr; 1433
mcr.microsoft.com/azure-sql-edge; latest 1.0.4 1.0.7 2.0.0; 2023-09-01; 1830/640; ubuntu:18.04; /opt/mssql/bin/sqlservr; 1433
mcr.microsoft.com/azure-cli; latest 2.@30..66.0; 2024-11-19; 1100/400; alpine:3.20; /bin/bash
mcr.microsoft.com/powershell; latest lts-7.4 lts-7.2 7.4-ubuntu-22.04 alpine-3.17; 2024-10-01; 330/120; ubuntu:jammy; /usr/bin/pwsh
mcr.microsoft.com/playwright; latest focal jammy v1.40.0-jammy v1.48.0-jammy v1.48.0-noble; 2024-10-01; 2200/800; ubuntu:jammy; /bin/bash
mcr.microsoft.com/devcontainers/base; latest ubuntu debian alpine bookworm jammy noble; 2024-10-01; 680/230; ubuntu:jammy; /bin/bash
mcr.microsoft.com/openjdk/jdk; latest 8-ubuntu 11-ubuntu 17-ubuntu 21-ubuntu; 2024-10-15; 470/200; eclipse-temurin:17; /bin/bash
mcr.microsoft.com/cbl-mariner/base/core; latest 2.0; 2024-10-01; 76/30; debian:bookworm-slim; /bin/bash
quay.io/keycloak/keycloak; latest @17..26.0 @17..26.0.0 20.0.3 22.0.5 24.0.5; 2024-11-01; 440/220; rockylinux:9; /opt/keycloak/bin/kc.sh; 8080 8443
quay.io/centos/centos; latest stream8 stream9; 2024-10-01; 160/58; centos:8; /bin/bash
quay.io/podman/stable; latest v4 v5; 2024-10-01; 500/190; fedora:39; /bin/bash
quay.io/coreos/etcd; latest v3.3.25 v3.4.15 v3.5.0 v3.5.16; 2024-09-10; 58/21; scratch; /usr/local/bin/etcd; 2379 2380
quay.io/argoproj/argocd; latest v2.@4..13.0; 2024-11-01; 480/170; ubuntu:jammy; /usr/bin/tini -- /usr/local/bin/entrypoint.sh; 8080
registry.access.redhat.com/ubi8; latest 8.@0..10; 2024-10-01; 205/77; rockylinux:8; /bin/bash
registry.access.redhat.com/ubi9; latest 9.@0..5; 2024-10-01; 213/78; rockylinux:9; /bin/bash
registry.access.redhat.com/ubi8/ubi; latest 8.@0..10; 2024-10-01; 205/77; rockylinux:8; /bin/bash
registry.access.redhat.com/ubi9/ubi; latest 9.@0..5; 2024-10-01; 213/78; rockylinux:9; /bin/bash
registry.access.redhat.com/ubi8/ubi-minimal; latest 8.@0..10; 2024-10-01; 93/38; rockylinux:8; /bin/bash
registry.access.redhat.com/ubi9/ubi-minimal; latest 9.@0..5; 2024-10-01; 97/39; rockylinux:9; /bin/bash
registry.k8s.io/pause; latest 3.@1..10; 2024-05-01; 0.74/0.31; scratch; /pause
registry.k8s.io/etcd; 3.4.9-1 3.5.9-0 3.5.15-0; 2024-09-10; 148/56; scratch; /usr/local/bin/etcd; 2379 2380
registry.k8s.io/echoserver; latest 1.4 1.10; 2018-03-27; 95/36; debian:stretch-slim; /usr/local/bin/run.sh; 8080
registry.k8s.io/e2e-test-images/agnhost; 2.39 2.40 2.45; 2023-07-01; 127/50; alpine:3.18; /agnhost pause; 80 8080
gcr.io/google-samples/hello-app; 1.0 2.0; 2021-07-15; 11.5/5; scratch; /hello-app; 8080
gcr.io/google-samples/gb-frontend; v4 v5 v6; 2021-07-15; 510/190; debian:bullseye-slim; /usr/local/bin/apache2-foreground; 80
gcr.io/google-samples/node-hello; 1.0; 2016-05-01; 660/250; node:4; /usr/local/bin/node server.js; 8080
gcr.io/kaniko-project/executor; latest debug v1.9.0 v1.23.2; 2024-07-09; 90/40; scratch; /kaniko/executor
gcr.io/google.com/cloudsdktool/cloud-sdk; latest alpine slim; 2024-11-05; 2900/900; debian:bookworm-slim; /bin/bash
docker.elastic.co/beats/filebeat; 6.8.5 7.@0..17.0 7.15.2 7.17.1 7.17.9 8.@0..15.0; 2024-10-01; 300/110; ubuntu:focal; /usr/local/bin/docker-entrypoint -environment container
docker.elastic.co/beats/metricbeat; 6.8.5 7.@0..17.0 7.15.2 7.17.9 8.@0..15.0; 2024-10-01; 450/160; ubuntu:focal; /usr/local/bin/docker-entrypoint -environment container
docker.elastic.co/apm/apm-server; 7.@0..17.0 8.@0..15.0; 2024-10-01; 250/90; ubuntu:focal; /usr/local/bin/docker-entrypoint --environment=container; 8200
docker.redpanda.com/vectorized/redpanda; latest v22.2.2; 2022-09-01; 370/120; debian:bullseye-slim; /entrypoint.sh redpanda start; 9092 9644 8081 8082
docker.redpanda.com/redpandadata/redpanda; latest v23.2.1 v24.2.7; 2024-10-20; 400/130; debian:bookworm-slim; /entrypoint.sh redpanda start; 9092 9644 8081 8082
ghcr.io/open-webui/open-webui; latest main v0.4.5 ollama; 2024-11-26; 4100/1700; python:3.11-slim; /bin/bash start.sh; 8080
ghcr.io/astral-sh/uv; 0.9.6 latest debian-slim alpine; 2024-11-20; 33/12; scratch; /uv
ghcr.io/home-assistant/home-assistant; latest stable; 2024-11-20; 1900/600; alpine:3.20; /init; 8123
ghcr.io/puppeteer/puppeteer; latest 21 22 23; 2024-11-01; 1600/580; node:20; /usr/local/bin/node
ghcr.io/linuxserver/baseimage-alpine; 3.18 3.19 3.20; 2024-11-01; 26/10; alpine:3.20; /init
public.ecr.aws/lambda/provided; latest al2 al2023; 2024-11-14; 330/110; amazonlinux:2; /lambda-entrypoint.sh
`;

/** Expands version ranges in a list of tags: `1.@20..22` becomes `1.20 1.21 1.22`. */
function withRanges(line: string): string {
  return line.replace(
    /(\S*)@(\d+)\.\.(\d+)(\S*?)(?=[ ;])/g,
    (_, before: string, from: string, to: string, after: string) =>
      Array.from(
        { length: Number(to) - Number(from) + 1 },
        (_own, i) => `${before}${Number(from) + i}${after}`,
      ).join(' '),
  );
}

/** Sample images from "Docker in a Month of Lunches". Each line has a name, base image, program and port. */
const DIAMOL = `
ch02-hello-diamol alpine:3.9 /bin/sh
ch02-hello-diamol-web httpd:2.4-alpine /usr/local/bin/httpd-foreground=httpd 80
ch03-web-ping node:10.16.0-alpine /usr/local/bin/node 0
ch04-access-log node:10.16.0-alpine /usr/local/bin/node 80
ch04-image-gallery alpine:3.9 /web/server 80
ch04-image-of-the-day openjdk:11-jre-slim /usr/local/openjdk-11/bin/java 80
ch06-todo-list debian:buster-slim /usr/bin/dotnet 80
ch08-numbers-api debian:buster-slim /usr/bin/dotnet 80
ch08-numbers-web debian:buster-slim /usr/bin/dotnet 80
ch09-access-log node:10.16.0-alpine /usr/local/bin/node 80
ch09-image-gallery alpine:3.9 /web/server 80
ch09-image-of-the-day openjdk:11-jre-slim /usr/local/openjdk-11/bin/java 80
ch09-todo-list debian:buster-slim /usr/bin/dotnet 80
ch09-grafana debian:buster-slim /run.sh 3000
ch09-lab-grafana debian:buster-slim /run.sh 3000
ch09-prometheus alpine:3.9 /bin/prometheus 9090
ch09-lab-prometheus alpine:3.9 /bin/prometheus 9090
ch11-todo-list debian:buster-slim /usr/bin/dotnet 80
ch12-timecheck debian:buster-slim /usr/bin/dotnet 80
ch14-numbers-api debian:buster-slim /usr/bin/dotnet 80
ch14-numbers-web debian:buster-slim /usr/bin/dotnet 80
ch15-timecheck debian:buster-slim /usr/bin/dotnet 80
ch16-whoami debian:buster-slim /usr/bin/dotnet 80
ch18-access-log node:10.16.0-alpine /usr/local/bin/node 80
ch18-image-gallery alpine:3.9 /web/server 80
ch18-image-of-the-day openjdk:11-jre-slim /usr/local/openjdk-11/bin/java 80
ch20-pi debian:buster-slim /usr/bin/dotnet 80
ch21-audit-handler debian:buster-slim /usr/bin/dotnet 80
ch21-mutating-handler debian:buster-slim /usr/bin/dotnet 80
ch21-save-handler debian:buster-slim /usr/bin/dotnet 80
ch21-todo-api debian:buster-slim /usr/bin/dotnet 80
ch21-todo-list debian:buster-slim /usr/bin/dotnet 80
`;

/** Server applications published by a course or demo: name, tags, port. */
const APPS = `
weaveworksdemos/carts 0.4.8 80
weaveworksdemos/catalogue 0.3.5 80
weaveworksdemos/catalogue-db 0.3.0 3306
weaveworksdemos/edge-router 0.1.1 80
weaveworksdemos/front-end 0.3.12 8079
weaveworksdemos/load-test 0.1.1 80
weaveworksdemos/orders 0.4.7 80
weaveworksdemos/payment 0.4.3 80
weaveworksdemos/queue-master 0.3.1 80
weaveworksdemos/shipping 0.4.8 80
weaveworksdemos/user 0.4.4,0.4.7 80
weaveworksdemos/user-db 0.4.0 27017
dockersamples/k8s-wordsmith-api latest 8080
dockersamples/k8s-wordsmith-db latest 5432
dockersamples/k8s-wordsmith-web latest 80
dockersamples/wordsmith-api latest 8080
dockersamples/wordsmith-db latest 5432
dockersamples/wordsmith-web latest 80
dockersamples/atsea_app latest 8080
dockersamples/atsea_db latest 5432
dockersamples/atseasampleshopapp_payment_gateway latest 80
dockersamples/atseasampleshopapp_reverse_proxy latest 80
dockerdemos/lab-db latest 5432
dockerdemos/lab-web latest 80
dockerdemos/lab-words latest 8080
devopsdockeruh/scaling-exercise-calculator latest 3000
devopsdockeruh/scaling-exercise-compute latest 3000
jpetazzo/trainingwheels latest 5000
prakhar1989/foodtrucks-web latest 5000
devopsdockeruh/pull_exercise latest 8080
devopsdockeruh/ports_exercise latest 80
in28min/currency-conversion-service 0.0.1-SNAPSHOT 8100
in28min/currency-exchange-service 0.0.1-SNAPSHOT 8000
in28min/hello-world-java 0.0.1.RELEASE 5000
in28min/hello-world-nodejs 0.0.1.RELEASE 5000
in28min/hello-world-python 0.0.1.RELEASE 5000
in28min/rest-api-full-stack 0.0.1-SNAPSHOT 8080
in28min/todo-front-end 0.0.1-SNAPSHOT 80
in28min/todo-web-application-mysql 0.0.1-SNAPSHOT 8080
in28min/todo-web-application-h2 0.0.1-SNAPSHOT 8080
ajeetraina/apache latest 80
ajeetraina/apache-jmeter-base latest 1099
ajeetraina/apache-jmeter-master latest 60000
ajeetraina/apache-jmeter-server latest 1099
alexellis2/href-counter latest,0.1.0 8080
basi/alertmanager v0.1.0 9093
basi/grafana v4.1.1 3000
basi/node-exporter v1.13.0 9100
basi/prometheus-swarm v0.4.1,v0.4.3 9090
basi/socat v0.1.0 4999
mcano/compose-to-swarm v1 80
percona/percona-xtradb-cluster latest,5.7,8.0 3306
selaworkshops/python-app 1.0,2.0 5000
ajeetraina/redis-flask latest 5000
amouat/dnmonster 1.0,latest 8080
fundamentalsofdocker/ch11-db 2.0 5432
fundamentalsofdocker/ch11-web 2.0 3000
teamcloudyuga/rsvpapp mooc,latest 5000
sebmoule/vote_result latest 80
sebmoule/vote_vote latest 80
sebmoule/vote_worker latest 80
sheepkiller/kafka-manager latest 9000
cloudflare/unsee v0.8.0 8080
anchore/anchore-engine v0.5.1,v0.5.2,latest 8228
packtworkshops/the-docker-workshop chapter5-pta-nginx,chapter5-pta-web 80
xcellenthub/identicon 1.0 80
xcellenthub/jenkins 1.0 8080
xcellenthub/reverse-proxy 1.0 80
diamol/elasticsearch latest 9200
diamol/fluentd latest 24224
diamol/gogs latest 3000
diamol/jenkins latest 8080
diamol/kibana latest 5601
`;

function application(line: string): Family {
  const [name = '', tags = '', port = ''] = line.split(' ');
  const rest = '2019-06-01; 180/65; alpine:3.9; /app/server';
  return familyOf(`${name}; ${tags.replaceAll(',', ' ')}; ${rest}; ${port}`);
}

/**
 * Images built on an official language image, with one tag per version. The fields of each line are the name,
 * tag prefix, versions, base image, size and port.
 */
const VERSIONED = `
tiangolo/uvicorn-gunicorn-fastapi; python; 3.6 3.7 3.8 3.9 3.10 3.11; python; 1060/390; 80
tiangolo/uvicorn-gunicorn; python; 3.6 3.7 3.8 3.9 3.10 3.11; python; 1040/385; 80
tiangolo/uwsgi-nginx-flask; python; 3.6 3.7 3.8 3.9 3.10 3.11 3.12; python; 1050/390; 80
tiangolo/uwsgi-nginx; python; 3.6 3.7 3.8 3.9 3.10 3.11 3.12; python; 1040/385; 80
tiangolo/meinheld-gunicorn-flask; python; 3.6 3.7 3.8 3.9; python; 1040/385; 80
nikolaik/python-nodejs; python; 3.8 3.9 3.10 3.11 3.12 3.13; python; 1300/460
mhart/alpine-node; ; 6 8 10 12 14 16; node; 110/37
public.ecr.aws/lambda/python; ; 3.7 3.8 3.9 3.10 3.11 3.12 3.13; python; 1050/390
public.ecr.aws/lambda/nodejs; ; 12 14 16 18 20 22; node; 1150/400
mcr.microsoft.com/devcontainers/python; ; 3 3.8 3.9 3.10 3.11 3.12 3.13; python; 1300/430
mcr.microsoft.com/devcontainers/javascript-node; ; 16 18 20 22; node; 1400/470
mcr.microsoft.com/devcontainers/typescript-node; ; 16 18 20 22; node; 1400/470
mcr.microsoft.com/playwright/python; v1.48.0-jammy-; 3.10; python; 2300/850
`;

function versioned(line: string): Family {
  const [name = '', before = '', versions = '', language = '', size = '', port] = line
    .split(';')
    .map((part) => part.trim());
  const start = port === undefined ? '' : `EXPOSE ${port}\nCMD ["/start.sh"]`;
  const recipe = `RUN install-requirements\n  rest ${port === undefined ? '' : '&server'}\n${start}`;
  const slim = { base: `${language}:%-slim`, endings: ['-slim'], recipe };
  const newest = versions.split(' ').at(-1);
  return {
    ...plain(name, `${language}:%`, recipe, '', {
      server: (layer) => layer.server('/start.sh', name, [port!]),
    }),
    flavours: { full: { base: `${language}:%`, endings: [''], recipe }, slim },
    releases: versions
      .split(' ')
      .map((version) => {
        const tags = `${before}${version}${version === newest ? ' latest' : ''}`;
        return `${tags}; 2024-03-01; full:${version} ${size}; slim:${version} 250/90`;
      })
      .join('\n'),
  };
}

function diamol(line: string): Family {
  const [name = '', base = '', program = '', port = ''] = line.split(' ');
  const tags = 'latest v1 v2 v3 v4 v5 1.0 2.0 3.0';
  return familyOf(`diamol/${name}; ${tags}; 2020-06-01; 210/82; ${base}; ${program}; ${port}`);
}

export const ELSEWHERE: readonly Family[] = [
  ...linesOf(TABLE).map(withRanges).map(familyOf),
  ...linesOf(VERSIONED).map(versioned),
  ...linesOf(APPS).map(application),
  ...linesOf(DIAMOL).map(diamol),
  plain(
    'redislabs/redismod',
    'redis:%',
    'RUN make -C /build/redisearch install\n  rest',
    'latest edge; 2023-01-18; on:7.0 1150/420',
  ),
  plain(
    'diamol/dotnet-aspnet',
    'mcr.microsoft.com/dotnet/aspnet:%',
    'ENV SQLITE_DATA_DIRECTORY=/data SQLITE_USER=root\nEXPOSE 80',
    'latest; 2020-06-01; on:3.0 207/82',
  ),
  plain(
    'diamol/base',
    'alpine:%',
    'RUN apk add --no-cache curl\n  rest /usr/bin/curl',
    'latest linux-amd64 linux-arm linux-arm64; 2020-06-01; on:3.9 8/3.4',
  ),
  ...['grafana:6.4.3', 'prometheus:2.13.1'].map((name) => {
    const [program = '', version = ''] = name.split(':');
    const port = program === 'grafana' ? 3000 : 9090;
    return familyOf(
      `diamol/${program}; latest ${version}; 2020-06-01; 250/90; debian:buster-slim; /bin/${program}; ${port}`,
    );
  }),
  ...['mcr.microsoft.com/hello-world', 'quay.io/podman/hello'].map((name) =>
    plain(
      name,
      'hello-world:%',
      'LABEL maintainer=hello',
      'latest; 2022-09-20; on:latest 0.013256/0.002457',
    ),
  ),
];
