"""The framework that rules are written in. A rule's author starts at `rule.py`."""
