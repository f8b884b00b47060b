icon: Plug
