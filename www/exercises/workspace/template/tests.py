"""Synod's checks, as tests for pytest. To run one exercise: pytest -k test_raft"""

from synod.testing import checks_of
