"""What an editor offers at the cursor: code actions, hovers and completions."""
