chapter: Images
icon: Scissors
real-limit:
  step: shrink-the-image
  why: it needs the image debian:12-slim
  where: with the default images
