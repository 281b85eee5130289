"""Runs the rules, and turns their violations into the findings that users see."""
