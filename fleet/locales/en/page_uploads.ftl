page-error_file-too-large = This file is too large. You can attach files of up to 32 MB.
