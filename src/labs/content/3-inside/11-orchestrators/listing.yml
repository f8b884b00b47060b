icon: Boxes
