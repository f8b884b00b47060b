icon: ScrollText
