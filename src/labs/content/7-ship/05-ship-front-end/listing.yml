icon: AppWindow
real-limit:
  step: start-the-app-again
  why: it needs the image node:26-alpine and packages from npm
  where: with the default images
