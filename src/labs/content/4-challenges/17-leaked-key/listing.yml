icon: KeyRound
