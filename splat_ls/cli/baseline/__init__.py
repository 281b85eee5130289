"""Baselines: findings that are accepted until someone fixes them."""
