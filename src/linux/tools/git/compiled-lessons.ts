/**
 * Sample projects for tutorials that compile in one build stage and use the result in the next: Java EE and
 * .NET. Like those in lessons.ts, they are scaled-down copies of the originals. The compilers are
 * placeholders from guests/builders, which print a notice instead of compiling.
 */
import { note } from './go-lessons.ts';
import type { LessonFiles } from './lessons.ts';

const POM = `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>movieplex7</artifactId>
  <version>1.0-SNAPSHOT</version>
  <packaging>war</packaging>
  <dependencies>
    <dependency>
      <groupId>javax</groupId>
      <artifactId>javaee-api</artifactId>
      <version>7.0</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
`;

const MOVIES = `package example;

import javax.ws.rs.*;

@ApplicationPath("webresources")
@Path("movies")
public class Movies extends javax.ws.rs.core.Application {
    @GET
    @Produces("application/json")
    public String all() {
        return "[\\"Metropolis\\", \\"Nosferatu\\"]";
    }
}
`;

const warOn = (maven: string, server: string, folder: string, end: string) => `FROM ${maven} AS app
WORKDIR /usr/src/movieplex7
COPY pom.xml .
RUN mvn -B dependency:resolve
COPY . .
RUN mvn -B package -DskipTests

FROM ${server}
COPY --from=app /usr/src/movieplex7/target/movieplex7-1.0-SNAPSHOT.war ${folder}
${end}
`;

const CLIENT_PACKAGE = {
  name: 'react-client',
  version: '1.0.0',
  scripts: { build: 'react-scripts build', start: 'serve -l 3000 build' },
  dependencies: { 'react-scripts': '^5.0.1', serve: '^14.2.1' },
};

const service = (name: string, image: string, ports: string) => `  ${name}:
    build: ./${name}
    image: ${image}
    ports:
      - "${ports}"
    networks:
      - www
`;

export const javaeeDemo: LessonFiles = {
  branch: 'master',
  files: {
    'README.md': note('javaee-demo', 'an application that answers, since no Java runs here'),
    'add_ee_pwd_host.sh':
      '#!/bin/sh\n# Tells the client where browsers find the application.\n' +
      'sed -i "/^FROM /a ENV API_HOST=$(hostname):8080" react-client/Dockerfile\n',
    'docker-compose.yml': `services:
${service('movieplex7', 'movieplex7-tomee', '8080:8080')}
${service('react-client', 'react-client', '80:3000')}
networks:
  www:
`,
    'movieplex7/Dockerfile': warOn(
      'maven:latest',
      'tomee:8-jre-7.0.2-plume',
      '/usr/local/tomee/webapps/',
      'EXPOSE 8080',
    ),
    'movieplex7/Dockerfile.wildfly': warOn(
      'maven:3-jdk-7',
      'jboss/wildfly',
      '/opt/jboss/wildfly/standalone/deployments/',
      'EXPOSE 8080 9990',
    ),
    'movieplex7/pom.xml': POM,
    'movieplex7/src/main/java/example/Movies.java': MOVIES,
    'react-client/Dockerfile':
      'FROM node:latest\nWORKDIR /usr/src/react-client\nCOPY . .\nRUN npm install\nRUN npm run build\n' +
      'EXPOSE 3000\nCMD ["npm", "run", "start"]\n',
    'react-client/package.json': `${JSON.stringify(CLIENT_PACKAGE, null, 2)}\n`,
    'react-client/public/index.html':
      '<!DOCTYPE html>\n<html>\n<head><title>Movie Plex 7</title></head>\n<body>\n' +
      '  <div id="root">The movies would be here, but Drydock bundles no scripts.</div>\n</body>\n</html>\n',
    'react-client/src/index.js':
      'fetch(`http://${process.env.API_HOST}/movieplex7-1.0-SNAPSHOT/webresources/movies`)\n' +
      '  .then((answer) => answer.json())\n' +
      "  .then((movies) => (document.getElementById('root').textContent = movies.join(', ')));\n",
  },
};

export const dotnetConf: LessonFiles = {
  branch: 'master',
  files: {
    'README.md': note('dotnetconf19', 'a program that prints, since no .NET runs here'),
    Dockerfile: `FROM mcr.microsoft.com/dotnet/core/sdk:3.0 AS builder
WORKDIR /src
COPY src/*.csproj .
RUN dotnet restore
COPY src .
RUN dotnet publish -c Release -o /out

FROM mcr.microsoft.com/dotnet/core/runtime:3.0
WORKDIR /app
COPY --from=builder /out .
ENTRYPOINT ["dotnet", "DotNetConf2019.dll"]
`,
    'src/DotNetConf2019.csproj': `<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>netcoreapp3.0</TargetFramework>
  </PropertyGroup>
</Project>
`,
    'src/Program.cs':
      'class Program\n{\n    static void Main() => System.Console.WriteLine("Hello from a container!");\n}\n',
  },
};
