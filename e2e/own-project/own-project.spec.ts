/** Browser test for a dropped React, Spring Boot and PostgreSQL project, whose Java app gets a placeholder. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { dropFolder } from '../helpers/folder-drop.ts';
import { enter, openPage, prompt, shows, speed } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const FILES = {
  'compose.yaml': `services:
  web:
    build: web
    ports: ['3000:80']
    depends_on:
      api: { condition: service_healthy }
  api:
    build: api
    ports: ['8080:8080']
    environment:
      DB_PASSWORD: \${PASSWORD:-secret}
    healthcheck:
      test: wget -qO- 127.0.0.1:8080/actuator/health | grep UP
      interval: 2s
    depends_on:
      db: { condition: service_healthy }
  db:
    image: postgres:16-alpine
    environment: { POSTGRES_USER: shop, POSTGRES_PASSWORD: secret }
    healthcheck: { test: pg_isready -h 127.0.0.1, interval: 2s, retries: 20 }
`,
  'web/Dockerfile': `FROM node:20-alpine AS build
WORKDIR /app
COPY . .
RUN npm install && npm run build
FROM nginx:alpine
COPY default.conf /etc/nginx/conf.d/
COPY --from=build /app/dist /usr/share/nginx/html
`,
  'web/default.conf': `server {
  root /usr/share/nginx/html;
  location /api/ { proxy_pass http://api:8080; }
}
`,
  'web/package.json': JSON.stringify({
    scripts: { build: 'vite build' },
    dependencies: { react: '^18.2.0', 'react-dom': '^18.2.0' },
    devDependencies: { vite: '^5.0.0' },
  }),
  'web/index.html': '<div id="root"></div><script type="module" src="/main.jsx"></script>\n',
  'web/main.jsx': `import React from 'react';
import { createRoot } from 'react-dom/client';

function Shop() {
  const [reply, setReply] = React.useState('');
  const load = async () => setReply(await (await fetch('/api/orders')).text());
  return <><button onClick={load}>Load orders</button><output>{reply}</output></>;
}
createRoot(document.getElementById('root')).render(<Shop />);
`,
  'api/Dockerfile': `FROM maven:3.9-eclipse-temurin-17 AS build
WORKDIR /src
COPY . .
RUN mvn -q package
FROM eclipse-temurin:17-jre-alpine
COPY --from=build /src/target/orders-1.jar /app.jar
CMD ["java", "-jar", "/app.jar"]
`,
  'api/pom.xml': `<project>
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId><version>3.3.0</version>
  </parent>
  <artifactId>orders</artifactId><version>1</version>
  <dependencies><dependency>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId>
  </dependency></dependencies>
</project>
`,
  'api/src/main/java/shop/Orders.java': `package shop;
@org.springframework.boot.autoconfigure.SpringBootApplication
public class Orders {
  public static void main(String[] args) {
    org.springframework.boot.SpringApplication.run(Orders.class, args);
  }
}
`,
  'api/src/main/resources/application.properties': `spring.datasource.url=jdbc:postgresql://db/shop
spring.datasource.username=shop
spring.datasource.password=\${DB_PASSWORD}
`,
};

test('a React front end reaches the database through a placeholder', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await dropFolder(page, 'shop', FILES);
  const report = page.getByRole('region', { name: 'Project report' });
  await expect(report.getByRole('listitem')).toContainText([
    'web runs for real',
    'api runs as a placeholder',
    'db runs for real',
  ]);
  await accessible(page);
  await page.locator('.drop-told').getByRole('button', { name: 'Close' }).click();

  await speed(page, '10×');
  await enter(page, 'cd shop; docker compose up --wait > log 2>&1; echo "up: $?"');
  await shows(page, /up: 0/);
  await expect(page.locator('[data-object="container:shop-api-1"]')).toContainText('placeholder');
  await page.getByRole('button', { name: /:3000/ }).first().click();
  const terminal = page.locator('.xterm-helper-textarea').first();
  const frame = page.frameLocator('.web iframe');
  await frame.getByRole('button', { name: 'Load orders' }).click();
  await expect(frame.getByRole('status')).toContainText(
    /"placeholder":"orders".*PostgreSQL at db:5432.*"visits":1/,
  );
  await terminal.focus();
  await enter(page, `docker compose exec db psql -U shop -Atc 'select * from placeholder_visits'`);
  await shows(page, /1\|1\s+.*shop #/);

  await enter(page, 'PASSWORD=wrong docker compose up --wait > log 2>&1; echo "again: $?"');
  await shows(page, /again: 0/);
  await frame.getByRole('button', { name: 'Load orders' }).click();
  await expect(frame.getByRole('status')).toContainText('password authentication failed');
  await page.getByLabel('Address').fill('node1:8080');
  await page.getByLabel('Address').press('Enter');
  await expect(frame.getByRole('heading')).toHaveText('Placeholder for orders');
  await expect(frame.getByRole('listitem')).toContainText('failed for user "shop"');
});

test('a notice offers a placeholder for an unknown image', async ({ page }) => {
  await openPage(page, '/?nodes=2');
  await prompt(page);
  await speed(page, '10×');
  await enter(page, 'docker pull acme/wiki');
  await shows(page, /pull access denied/);
  await page.getByRole('button', { name: 'Allow placeholders' }).click();
  await expect(page.getByRole('button', { name: 'Placeholders allowed' })).toBeVisible();
  await page.locator('.xterm-helper-textarea').first().focus();
  await enter(
    page,
    'docker swarm init; docker service create -q --name wiki -p 80:3000 acme/wiki; curl 127.0.0.1',
  );
  await shows(page, /Task: wiki\.1/);
  await expect(page.locator('.swarm-tile[data-object="task:wiki.1"]')).toHaveAccessibleName(
    /placeholder/,
  );
  await expect(page.locator('[data-object="service:wiki"]')).toContainText('1/1');
});
