"""Puts code into words, for hovers and `splat-ls explain`.

`at_cursor.py` finds the node, and this package makes an `Explanation`, which `explain` prints too.
`ide/values/plans.py` evaluates the node in each environment, instance and iteration of a loop.
If the node fails, `mistake.py` rewords the node's finding for the hover, even if the settings turn that rule off.
`hcl/value/display.py` leaves out secrets.
"""
