"""Editor features: code actions, hovers and completions. They ask for a finding's `topics`, not for its rule."""
