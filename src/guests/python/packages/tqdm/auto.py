# The bar that suits where the program runs, which here is never a notebook.
from .std import tqdm, trange
