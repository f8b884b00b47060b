/** `docker search` data for the Hub's repositories: stars and a description, as of late 2023. */
import { repositories } from './index.ts';
import { linesOf } from './releases.ts';

const TABLE = `
nginx 19287 Official build of Nginx.
ubuntu 16560 Ubuntu is a Debian-based Linux operating system based on free software.
mysql 14793 MySQL is a widely used, open-source relational database management system (RDBMS).
node 12870 Node.js is a JavaScript-based platform for server-side and networking applications.
postgres 12785 The PostgreSQL object-relational database system provides reliability and data \
integrity.
redis 12414 Redis is an open source key-value store that functions as a data structure server.
alpine 10434 A minimal Docker image based on Alpine Linux with a complete package index and only \
5 MB in size!
mongo 9952 MongoDB document databases provide high availability and easy scalability.
python 9220 Python is an interpreted, interactive, object-oriented, open-source programming \
language.
centos 7663 DEPRECATED; The official build of CentOS.
php 7490 While designed for web development, the PHP scripting language also provides \
general-purpose use.
mariadb 5558 MariaDB Server is a high performing open source relational database, forked from MySQL.
wordpress 5515 The WordPress rich content management system can utilize plugins, widgets, and \
themes.
debian 4822 Debian is a Linux distribution that's composed entirely of free and open-source \
software.
rabbitmq 4802 RabbitMQ is an open source multi-protocol messaging broker.
golang 4653 Go (golang) is a general purpose, higher-level, imperative programming language.
httpd 4639 The Apache HTTP Server Project
nextcloud 4144 A safe home for all your data
openjdk 3912 Pre-release / non-production builds of OpenJDK
registry 3899 The Docker Registry 2.0 implementation for storing and distributing Docker images
tomcat 3623 Apache Tomcat is an open source implementation of the Java Servlet and JavaServer \
Pages technologies
traefik 3262 Traefik, The Cloud Native Edge Router
busybox 3166 Busybox base image.
docker 2413 Docker in Docker!
ruby 2375 Ruby is a dynamic, reflective, object-oriented, general-purpose, open-source \
programming language.
memcached 2210 Free & open source, high-performance, distributed memory object caching system.
hello-world 2119 Hello World! (an example of minimal Dockerization)
haproxy 1888 HAProxy - The Reliable, High Performance TCP/HTTP Load Balancer
influxdb 1863 InfluxDB is the open source time series database for monitoring metrics and events
ghost 1730 Ghost is a free and open source blogging platform written in JavaScript
consul 1427 Consul is a datacenter runtime that provides service discovery, configuration, and \
orchestration.
zookeeper 1422 Apache ZooKeeper is an open-source server which enables highly reliable \
distributed coordination.
neo4j 1331 Neo4j is a highly scalable, robust native graph database.
fedora 1158 Official Docker builds of Fedora
eclipse-mosquitto 1146 Eclipse Mosquitto is an open source message broker which implements MQTT \
version 5, 3.1.1 and 3.1
sonarqube 1128 Inspect your code's quality & security with SonarQube.
vault 1116 Vault is a tool for securely accessing secrets via a unified interface and tight \
access control.
rust 1114 Rust is a systems programming language focused on safety, speed, and concurrency.
phpmyadmin 1049 phpMyAdmin - A web interface for MySQL and MariaDB.
redmine 1045 Redmine is a flexible project management web application written using Ruby on Rails \
framework
amazonlinux 1024 Amazon Linux provides a stable, secure, and high-performance execution \
environment for applications.
drupal 1017 Drupal is an open source content management platform powering millions of websites \
and applications.
elasticsearch 6089 Elasticsearch is a powerful open source search and analytics engine that makes \
data easy to explore.
cassandra 1550 Apache Cassandra is an open-source distributed storage system.
oraclelinux 996 Official Docker builds of Oracle Linux.
couchdb 930 CouchDB is a database that uses JSON for documents, an HTTP API, & \
JavaScript/declarative indexing.
adminer 862 Database management in a single PHP file.
caddy 855 Caddy 2 is a powerful, enterprise-ready, open source web server with automatic HTTPS \
written in Go.
telegraf 704 Telegraf is an agent for collecting metrics and writing them to InfluxDB or other \
outputs.
joomla 669 Joomla! is an open source content management system.
nats 588 NATS is an open source, high-performance, cloud native messaging system.
kibana 2517 Kibana gives shape to any kind of data, structured and unstructured, indexed in \
Elasticsearch.
logstash 2092 Logstash is a tool for managing events and logs.
eclipse-temurin 387 Official Images for OpenJDK binaries built by Eclipse Temurin.
mongo-express 1364 Web-based MongoDB admin interface, written with Node.js and express
rockylinux 188 The official build of Rocky Linux.
almalinux 164 The official build of AlmaLinux OS.
fluentd 229 Fluentd is an open source data collector for unified logging layer
buildpack-deps 127 A collection of common build dependencies used for installing various modules, \
e.g., gems.
jenkins/jenkins 3790 The leading open source automation server
gitlab/gitlab-ce 3913 GitLab Community Edition docker image based on the Omnibus package
grafana/grafana 2944 The official Grafana docker container
portainer/portainer 2437 This Repo is now deprecated, use portainer/portainer-ce instead
portainer/portainer-ce 2169 Making Docker and Kubernetes management easy.
portainer/agent 219 An agent used to manage all the resources in a Swarm cluster
prom/prometheus 1776 The Prometheus monitoring system and time series database.
prom/node-exporter 360 Exporter for machine metrics
prom/alertmanager 142 The Prometheus Alertmanager
google/cadvisor 464 Analyzes resource usage and performance characteristics of running containers.
containrrr/watchtower 681 A process for automating Docker container base image updates.
minio/minio 742 Multi-Cloud Object Storage
confluentinc/cp-kafka 312 Official Confluent Docker Image for Kafka (Community Version)
bitnami/wordpress 262 Bitnami container image for WordPress
nicolaka/netshoot 398 a Docker + Kubernetes network trouble-shooting swiss-army container
curlimages/curl 189 official docker image for curl - command line tool and library for \
transferring data with URLs
dockersamples/visualizer 186 Docker Swarm Visualizer
manomarks/visualizer 63 Docker Swarm Visualizer
docker/getting-started 52 The official Docker getting started tutorial
dockersamples/examplevotingapp_vote 21 Voting front end of the example voting app
dockersamples/examplevotingapp_result 17 Results page of the example voting app
dockersamples/examplevotingapp_worker 18 Worker of the example voting app
bretfisher/examplevotingapp_vote 5 Voting front end of the example voting app
bretfisher/examplevotingapp_result 6 Results page of the example voting app
bretfisher/examplevotingapp_worker 4 Worker of the example voting app
nginxdemos/hello 151 NGINX webserver that serves a simple page containing its hostname, IP \
address and port
hashicorp/http-echo 36 A tiny go web server that echos what you start it with!
traefik/whoami 43 Tiny Go webserver that prints OS information and HTTP request to output.
containous/whoami 54 Tiny Go webserver that prints os information and HTTP request to output
emilevauge/whoami 22 Tiny Go webserver that prints os information and HTTP request to output
testcontainers/ryuk 20 Removes what tests with Testcontainers have left behind
jwilder/whoami 44 Simple HTTP docker service that prints it's container ID
stefanprodan/podinfo 12 Go microservice template for Kubernetes
swarmpit/swarmpit 96 Lightweight mobile-friendly Docker Swarm management UI
katacoda/docker-http-server 8 A small HTTP server that says which host answered
tutum/hello-world 90 Image to test docker deployments. Has Apache with a 'Hello World' page \
listening in port 80.
dockercloud/hello-world 15 Hello World!
training/webapp 39 A simple web application for Docker's lessons
docker/whalesay 745 An image for use in the Docker demo tutorial
dockersamples/static-site 17 A small static site for Docker's lessons
seqvence/static-site 10 A small static site
docker/dockerfile 73 Official Dockerfile frontend images for BuildKit
odoo 1038 Odoo (formerly known as OpenERP) is a suite of open-source business apps.
dpage/pgadmin4 1266 pgAdmin 4 is a web based administration tool for the PostgreSQL database.
phpmyadmin/phpmyadmin 1246 A web interface for MySQL and MariaDB.
jwilder/nginx-proxy 2254 Automated nginx proxy for Docker containers using docker-gen
jc21/nginx-proxy-manager 1074 Docker container for managing Nginx proxy hosts with a simple \
interface
wurstmeister/kafka 1561 Multi-Broker Apache Kafka Image
bitnami/kafka 822 Bitnami container image for Kafka
bitnami/redis 292 Bitnami container image for Redis
bitnami/nginx 187 Bitnami container image for NGINX
certbot/certbot 284 Official build of EFF's Certbot tool for obtaining TLS/SSL certificates.
bash 545 Bash is the GNU Project's Bourne Again SHell
dockercoins/rng 1 DockerCoins: gives random bytes
dockercoins/hasher 1 DockerCoins: hashes what it is sent
dockercoins/webui 1 DockerCoins: shows the mining speed
dockercoins/worker 1 DockerCoins: asks the others and finds coins
prakhar1989/static-site 26 A static site for docker-curriculum.com
prakhar1989/catnip 12 A random cat picture for docker-curriculum.com
lab/shop 0 Drydock's sample app, whose requests cost a set amount of CPU time
jpetazzo/clock 6 Shows the time each second
jpetazzo/crashtest 0 Exits at once, as an exercise in debugging
maven 1552 Apache Maven is a software project management and comprehension tool.
gradle 356 Gradle is a build tool with a focus on build automation and support for multi-language \
development.
composer 1160 Composer is a dependency manager written in and for PHP.
perl 391 Perl is a high-level, general-purpose, interpreted, dynamic programming language.
alpine/git 237 A simple git container running in alpine linux, especially for tiny linux distro.
alpine/socat 110 Run socat command in alpine container
ealen/echo-server 36 An echo server for tests of proxies
hashicorp/consul 45 Automatically built Consul images
hashicorp/vault 59 Official Vault images
jenkins 5673 DEPRECATED; use "jenkins/jenkins:lts" instead
kennethreitz/httpbin 118 A simple HTTP service.
mendhak/http-https-echo 49 Echoes the request that it gets, over HTTP and HTTPS
polinux/stress 20 A tool to impose load on a system
progrium/stress 76 A tool to impose load on a system
swarm 187 DEPRECATED; the stand-alone Swarm, from before it was in the engine
nginxinc/nginx-unprivileged 149 NGINX that listens on 8080 and runs as an ordinary user
crccheck/hello-world 22 Hello World web server in under 2.5 MB
`;

export interface Described {
  readonly name: string;
  readonly stars: number;
  readonly description: string;
}

/** Lists the repositories for `docker search`. Those missing from `TABLE` get one star and no description. */
export function describedRepositories(): Described[] {
  const described = linesOf(TABLE).map((line) => {
    const [name = '', stars = '0', ...words] = line.split(' ');
    return { name, stars: Number(stars), description: words.join(' ') };
  });
  const names = new Set(described.map(({ name }) => name));
  const others = repositories().filter((name) => !names.has(name) && !/^[^/]*\./.test(name));
  return [...described, ...others.map((name) => ({ name, stars: 1, description: '' }))];
}
