icon: Copy
