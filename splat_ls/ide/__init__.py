"""Editor features: code actions, hovers and completions."""
