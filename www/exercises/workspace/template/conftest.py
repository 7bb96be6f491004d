"""Lets your own tests import code that uses Synod's names without importing them."""

import synod

synod.supply()
