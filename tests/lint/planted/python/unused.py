import os  # PLANTED: 'os' imported but unused
