"""The command line. `app.py` declares the commands and their options, and each `*_command.py` implements a command."""
