real-limit:
  # Unlike Alpine's wget, the image's also reaches localhost if the server listens only on IPv4.
  step: stop-the-false-alarm
  why: this incident needs software that the nodes do not have
  variations: [1, 3]
