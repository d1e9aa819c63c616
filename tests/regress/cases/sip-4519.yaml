# A call stayed on the old port of a phone that had restarted, because one of its two flows was still registered there.
