real-limit:
  # The image's programs are really the host's own, so they run.
  step: get-the-release-running
  why: this incident needs software that the nodes do not have
  variations: [1, 3]
