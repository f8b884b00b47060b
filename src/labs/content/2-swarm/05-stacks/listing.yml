chapter: Run a whole app
icon: Boxes
