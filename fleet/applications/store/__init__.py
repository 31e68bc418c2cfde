"""An application store in the format of CasaOS, which the owner borrows."""
