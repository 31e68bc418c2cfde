"""restic's key files, as its design document describes them."""

import hashlib
import json
import os
from base64 import b64encode

from cryptography.hazmat.primitives.ciphers import Cipher
from cryptography.hazmat.primitives.ciphers.algorithms import AES
from cryptography.hazmat.primitives.ciphers.modes import CTR, ECB
from cryptography.hazmat.primitives.poly1305 import Poly1305


def quick_key(master_key: bytes, password: str) -> tuple[str, bytes]:
    """The id and content of a key file that opens at once. Only for a password nobody can guess.

    restic's own take half a second, which would be part of each pause, and it has no option.
    """
    salt, nonce = os.urandom(64), os.urandom(16)
    key = hashlib.scrypt(password.encode(), salt=salt, n=16, r=1, p=1)
    sealed = Cipher(AES(key[:32]), CTR(nonce)).encryptor().update(master_key)
    mask = Cipher(AES(key[32:48]), ECB()).encryptor().update(nonce)  # noqa: S305 - Poly1305-AES
    data = nonce + sealed + Poly1305.generate_tag(key[48:] + mask, sealed)
    encoded = {"salt": b64encode(salt).decode(), "data": b64encode(data).decode()}
    file = json.dumps({"kdf": "scrypt", "N": 16, "r": 1, "p": 1} | encoded).encode()
    return hashlib.sha256(file).hexdigest(), file
