icon: Copy
real-limit:
  step: break-it
  why: its goals are tested on copies of a simulated cluster
no-outline:
  read-from-a-majority: changes what a file contains, or how an existing object behaves
  save-before-you-answer: changes what a file contains, or how an existing object behaves
  sync-before-you-answer: changes what a file contains, or how an existing object behaves
  write-to-a-majority: changes what a file contains, or how an existing object behaves
