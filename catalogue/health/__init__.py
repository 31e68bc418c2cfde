"""Operations on alerts and limits."""
