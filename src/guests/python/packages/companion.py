# Stands for a package that pip lists with ours, though they do not need it.
raise NotImplementedError('not simulated: the package ' + __name__)
