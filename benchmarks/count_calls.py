"""Runs splat-ls with this script's arguments, and then prints the number of function calls."""

from __future__ import annotations

import cProfile
import runpy
from contextlib import suppress

if __name__ == "__main__":
    with cProfile.Profile() as profile, suppress(SystemExit):  # The timed runs have checked the status.
        runpy.run_module("splat_ls", run_name="__main__")
    # `pstats` would lose calls: it takes the generated methods of all dataclasses for one.
    print(sum(entry.callcount for entry in profile.getstats()))
