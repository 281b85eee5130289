"""Start here: how splats are reported (`rules/`), repaired (`fixes/`), converted (`convert/`) and explained."""
