rehome_library(hub PURE USES base)
