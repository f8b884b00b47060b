chapter: On one host
icon: Play
real-limit:
  step: meet-the-app
  why: it needs the image node:26-alpine and packages from npm
  where: with the default images
