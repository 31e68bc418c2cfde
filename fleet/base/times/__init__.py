"""The one grammar of times, for every language: lengths, moments, periods and repetitions."""
