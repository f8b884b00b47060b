icon: KeyRound
no-outline:
  rotate-the-password: leaves the name of the new object open
