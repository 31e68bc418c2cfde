"""Operations on rooms."""
