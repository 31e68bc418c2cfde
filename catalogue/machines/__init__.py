"""Operations on machines, and facts about them."""
