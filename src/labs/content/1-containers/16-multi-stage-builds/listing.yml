chapter: Ship images
icon: Scissors
errors:
  - executable file not found
real-limit:
  step: build-with-the-go-image
  why: it needs the image golang:1.24
  where: with the default images
