icon: SlidersHorizontal
