/** A short lab for testing the classroom features. It has each kind of check, a question and a hint. */
export const SMALL_LAB = `---
title: A web server
nodes: 1
---
## Start it

Call the web server \`web\`.

~~~run
docker run -d --name web -p 8080:80 nginx:1.28
~~~
~~~check
container web is running on node1
~~~
## Ask it

~~~task
Request the page on port 8080.
~~~
~~~check
[nginx answered] node1 printed "Welcome to nginx!"
~~~
~~~hint
Use \`curl\`.
~~~
~~~solution
node1$ curl -s localhost:8080
~~~
## Leave a note

~~~run
docker exec web touch /note
~~~
~~~check node1 The note exists
docker exec web test -e /note
~~~
~~~question
Where is the note?
- [ ] In the image
- [x] In the container
~~~
`;
