"""Runs code that defines a class in place of handlers. ../../classes.js lists the classes, and names each one's driver."""

import importlib


def driver_for(node, name):
    """The module `name` of this folder holds its driver in the variable `DRIVER`."""
    return importlib.import_module(f"{__name__}.{name}").DRIVER(node)
