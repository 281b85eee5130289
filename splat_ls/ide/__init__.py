"""Editor features: code actions, hovers and completions. They depend on a finding's `topics`, not on its rule."""
