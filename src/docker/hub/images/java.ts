/** Build tools and servers for Java projects. Their programs report that they are not simulated. */
import { jdk } from './languages.ts';
import type { Family, Flavour } from './recipe.ts';

const on = (base: string, endings: readonly string[], recipe: string): Flavour => ({
  base,
  endings,
  recipe,
});

const MAVEN = `
RUN apt-get update   && apt-get install -y ca-certificates curl git openssh-client \
--no-install-recommends
  rest /usr/share/maven/bin/mvn /usr/bin/mvn->/usr/share/maven/bin/mvn /usr/bin/curl /usr/bin/git
ENV MAVEN_HOME=/usr/share/maven
ENV MAVEN_CONFIG=/root/.m2
CMD ["mvn"]`;

const maven: Family = {
  name: 'maven',
  flavours: {
    temurin: on('eclipse-temurin:%-jdk', ['', '-eclipse-temurin-%'], MAVEN),
    alpine: on('eclipse-temurin:%-jdk-alpine', ['-eclipse-temurin-%-alpine'], MAVEN),
    openjdk: on('openjdk:%-jdk', ['-openjdk-%', '-jdk-%'], MAVEN),
    slim: on('openjdk:%-jdk-slim', ['-openjdk-%-slim', '-jdk-%-slim'], MAVEN),
    older: on('openjdk:%-jdk-alpine', ['-jdk-%-alpine'], MAVEN),
  },
  releases: `
3.9.5 3.9 3 latest; 2023-10-16; temurin:17 529/275; alpine:17 369/187
3.8.7 3.8; 2022-08-02; openjdk:11 658/319; slim:11 440/221
3.8.6; 2022-08-02; openjdk:8 530/248; slim:8 305/130
3.6.3 3.6; 2020-02-01; older:8 122/75`,
};

const GRADLE = `
ENV GRADLE_HOME=/opt/gradle
RUN groupadd --system --gid 1000 gradle     && useradd --system --gid gradle --uid 1000 --shell \
/bin/bash --create-home gradle
  320000 90000 user:gradle:1000:/home/gradle:/bin/bash /home/gradle/:1000
WORKDIR /home/gradle
ENV GRADLE_VERSION=%V%
RUN wget --no-verbose --output-document=gradle.zip \
"https://services.gradle.org/distributions/gradle-\${GRADLE_VERSION}-bin.zip"
  rest /opt/gradle/bin/gradle /usr/bin/gradle->/opt/gradle/bin/gradle /usr/bin/curl /usr/bin/git
CMD ["gradle"]`;

const gradle: Family = {
  name: 'gradle',
  flavours: {
    temurin: on('eclipse-temurin:%-jdk', ['', '-jdk%'], GRADLE),
    alpine: on('eclipse-temurin:%-jdk-alpine', ['-alpine', '-jdk%-alpine'], GRADLE),
  },
  releases: `
8.4.0 8.4 8 latest; 2023-10-19; temurin:17 693/369; alpine:17 530/270
7.6.3 7.6 7; 2023-10-19; temurin:11 650/350; alpine:11 490/250
6.9.4 6.9 6; 2023-02-22; temurin:8 560/290; alpine:8 420/210`,
};

const TOMCAT = `
ENV CATALINA_HOME=/usr/local/tomcat
ENV PATH=/usr/local/tomcat/bin:/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
WORKDIR /usr/local/tomcat
ENV TOMCAT_VERSION=%V%
RUN set -eux; \tddist 'tomcat.tar.gz' "tomcat/tomcat-$TOMCAT_MAJOR/v$TOMCAT_VERSION"; \ttar -xf \
tomcat.tar.gz --strip-components=1
  rest /usr/local/tomcat/webapps/:0 /usr/local/tomcat/webapps.dist/:0 /usr/local/tomcat/logs/:0 \
/usr/local/tomcat/temp/:0 /usr/local/tomcat/work/:0 &server
EXPOSE 8080
CMD ["catalina.sh", "run"]`;

const tomcat: Family = {
  name: 'tomcat',
  flavours: {
    jdk: on('eclipse-temurin:%-jdk', ['', '-jdk%', '-jdk%-temurin'], TOMCAT),
    jre: on('eclipse-temurin:%-jre', ['-jre%', '-jre%-temurin'], TOMCAT),
    alpine: on('openjdk:%-jre-alpine', ['-alpine', '-jre%-alpine'], TOMCAT),
  },
  fills: {
    server: (layer) =>
      layer
        .server('/usr/local/tomcat/bin/catalina.sh', 'tomcat', ['8080'])
        .file('/usr/local/tomcat/conf/server.xml', SERVER_XML)
        .file('/usr/local/tomcat/conf/tomcat-users.xml', '<tomcat-users/>\n'),
  },
  releases: `
10.1.16 10.1 10 latest; 2023-11-09; jdk:21 455/182; jre:21 278/108
9.0.83 9.0 9; 2023-11-09; jdk:17 455/182; jre:17 278/108; alpine:8 107/72
8.5.96 8.5 8; 2023-11-09; jdk:17 455/182; jre:17 278/108; alpine:8 106/71
7.0.109 7.0 7; 2021-05-12; jdk:8 533/250; jre:8 145/65; alpine:8 104/70`,
};

const SERVER_XML = `<?xml version="1.0" encoding="UTF-8"?>
<Server port="8005" shutdown="SHUTDOWN">
  <Service name="Catalina">
    <Connector port="8080" protocol="HTTP/1.1" connectionTimeout="20000" redirectPort="8443" />
    <Engine name="Catalina" defaultHost="localhost">
      <Host name="localhost" appBase="webapps" unpackWARs="true" autoDeploy="true" />
    </Engine>
  </Service>
</Server>
`;

export const JAVA_TOOLS: readonly Family[] = [
  jdk(
    'amazoncorretto',
    `
21.0.1 21; 2023-10-20; alpine:3.18 340/170
17.0.9 17; 2023-10-20; amazon:2 467/205; alpine:3.18 291/143
11.0.21 11; 2023-10-20; amazon:2 457/201; alpine:3.18 281/139
8u392 8 latest; 2023-10-20; amazon:2 362/156; alpine:3.18 198/102`,
  ),
  jdk(
    'java',
    `
openjdk-8u111 8 latest openjdk-8; 2017-01-17; full:jessie 643/243; alpine:3.4 145/72
openjdk-7u111 7 openjdk-7; 2017-01-17; full:jessie 587/225; alpine:3.4 145/70`,
  ),
  maven,
  gradle,
  tomcat,
];
