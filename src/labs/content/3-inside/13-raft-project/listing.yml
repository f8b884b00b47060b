chapter: Put it all together
no-outline:
  place-the-managers: would give its answer away
