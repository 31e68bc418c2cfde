"""Operations on machines: their results, their impact, and the decisions behind them."""
