chapter: Fix services
icon: KeyRound
