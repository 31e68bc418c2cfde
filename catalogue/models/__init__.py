"""Operations on language models."""
