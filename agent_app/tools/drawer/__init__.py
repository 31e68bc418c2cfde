"""The drawer: letters that the owner keeps, and the passages that answer a question."""
