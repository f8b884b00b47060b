# Our own tqdm, for terminals and logs. Notebooks, asyncio and `contrib` are not simulated.
from .std import tqdm, trange
__version__ = '4.70.1'
