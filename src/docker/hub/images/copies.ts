/** Base images that courses republish under their own names. */

/** Tags that point to other images. Each line is a repository followed by `tag=image` pairs. */
const TAGS = `
diamol/apache latest=httpd:2.4.46-alpine
diamol/dotnet-runtime latest=mcr.microsoft.com/dotnet/runtime:3.0
diamol/dotnet-sdk latest=mcr.microsoft.com/dotnet/sdk:3.0
diamol/golang latest=golang:1.13
diamol/maven latest=maven:3.6.3-jdk-11
diamol/nats latest=nats:2.1
diamol/nginx latest=nginx:1.17.6
diamol/node latest=node:10.16.0-alpine 10.16.0=node:10.16.0-alpine 10.15.2=node:10.15.2-alpine
diamol/openjdk latest=openjdk:11-jre-slim jre=openjdk:11-jre-slim jdk=openjdk:11-jdk
diamol/postgres latest=postgres:11.6-alpine 11.5=postgres:11.5-alpine 11.6=postgres:11.6-alpine
diamol/redis latest=redis:4.0.14-alpine3.11
diamol/registry latest=registry:2.6.2
diamol/traefik latest=traefik:v2.1.1
mhart/alpine-node 6.9.4=node:6.9.4-alpine
teamcloudyuga/python alpine=python:3.6-alpine
`;

/** Returns a repository's tags that are aliases, each with the image that it points to. */
export function copiedTags(repository: string): readonly (readonly [tag: string, image: string])[] {
  const line = TAGS.split('\n').find((own) => own.startsWith(`${repository} `));
  const words = line?.split(' ').slice(1) ?? [];
  return words.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]);
}
