"""The cases of the entry `e2e/buttons`, and what runs them."""
